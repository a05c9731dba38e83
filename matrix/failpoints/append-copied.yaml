text: before it appends copied bytes
role: broker
reference: true
reachedBy: [slave]
java:
  - releases: '>=4.9.0'
    class: org.apache.rocketmq.store.DefaultMessageStore
    method: appendToCommitLog
