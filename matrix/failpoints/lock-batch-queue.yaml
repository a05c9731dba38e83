# The sender has read the role, and holds no lock.
text: before it locks the queue of a batch
role: broker
reference: false
reachedBy: [master]
java:
  - releases: '>=5.3.3'
    class: org.apache.rocketmq.store.CommitLog
    method: asyncPutMessages
    at: INVOKE TopicQueueLock.lock
