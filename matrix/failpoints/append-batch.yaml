# The sender holds the locks of its queue and of the log.
text: before it appends a batch
role: broker
reference: false
reachedBy: [master]
java:
  - releases: '>=5.3.3'
    class: org.apache.rocketmq.store.CommitLog
    method: asyncPutMessages
    at: INVOKE appendMessages
