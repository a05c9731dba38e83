# The sender holds the locks of its queue and of the log.
text: before it appends a message
role: broker
reference: false
reachedBy: [master]
java:
  - releases: '>=5.3.3'
    class: org.apache.rocketmq.store.CommitLog
    method: asyncPutMessage
    at: INVOKE appendMessage
