text: before it locks the queue of a message
role: broker
# Switchlab's own server has no such lock: it checks its role and appends without yielding in between.
reference: false
reachedBy: [master]
java:
  - releases: '>=5.0.0'
    class: org.apache.rocketmq.store.CommitLog
    method: asyncPutMessage
    at: INVOKE lock
