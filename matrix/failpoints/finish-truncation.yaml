# Queues and log are truncated. The next queue offsets are stale, and dispatching is stopped.
text: before it finishes a truncation
role: broker
reference: false
reachedBy: [demotion]
java:
  - releases: '>=5.3.3'
    class: org.apache.rocketmq.store.DefaultMessageStore
    method: truncateDirtyFiles
    at: INVOKE recoverTopicQueueTable
