# The sender holds the lock of its queue, and has chosen the queue offset.
text: before it locks the log for a message
role: broker
reference: false
reachedBy: [master]
java:
  - releases: '>=5.3.3'
    class: org.apache.rocketmq.store.CommitLog
    method: asyncPutMessage
    at: INVOKE PutMessageLock.lock
