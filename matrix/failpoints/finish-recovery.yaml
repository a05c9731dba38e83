# Recovery has found the last complete message, and has dispatched the confirmed ones.
text: before it cuts its log after a crash
role: broker
reference: false
reachedBy: [start]
java:
  - releases: '>=5.3.3'
    class: org.apache.rocketmq.store.CommitLog
    method: recoverAbnormally
    at: INVOKE MappedFileQueue.truncateDirtyFiles
