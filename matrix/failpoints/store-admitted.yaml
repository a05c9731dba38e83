text: before it stores an admitted message
role: broker
reference: true
reachedBy: [master]
java:
  - releases: '>=4.9.0'
    class: org.apache.rocketmq.store.CommitLog
    method: asyncPutMessage
