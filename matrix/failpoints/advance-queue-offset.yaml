# The message is in the log. The sender holds only the lock of its queue.
text: before it advances a queue offset
role: broker
reference: false
reachedBy: [master]
java:
  - releases: '>=5.3.3'
    class: org.apache.rocketmq.store.CommitLog
    method: asyncPutMessage
    at: INVOKE increaseOffset
