text: before it loads its store
role: broker
reference: true
reachedBy: [start]
java:
  - releases: '>=4.9.0'
    class: org.apache.rocketmq.store.DefaultMessageStore
    method: load
