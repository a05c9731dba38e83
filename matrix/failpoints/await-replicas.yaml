# The message or batch is in the log, and both locks are free.
text: before it waits for the replicas of a message
role: broker
reference: false
reachedBy: [master]
java:
  - releases: '>=5.3.3'
    class: org.apache.rocketmq.store.CommitLog
    method: handleDiskFlushAndHA
