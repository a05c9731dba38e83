# The sender holds the lock of its queue, and has chosen the queue offsets.
text: before it locks the log for a batch
role: broker
reference: false
reachedBy: [master]
java:
  - releases: '>=5.3.3'
    class: org.apache.rocketmq.store.CommitLog
    method: asyncPutMessages
    at: INVOKE PutMessageLock.lock
