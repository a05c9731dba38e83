# The queues are truncated already.
text: before it truncates its log
role: broker
reference: false
reachedBy: [demotion]
java:
  - releases: '>=5.3.3'
    class: org.apache.rocketmq.store.DefaultMessageStore
    method: truncateDirtyFiles
    at: INVOKE CommitLog.truncateDirtyFiles
