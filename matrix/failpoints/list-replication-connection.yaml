text: before it lists a replication connection
role: broker
reference: true
reachedBy: [slave-joins]
java:
  - releases: '>=4.9.0 <5.0.0'
    class: org.apache.rocketmq.store.ha.HAService
    method: addConnection
  - releases: '>=5.0.0'
    class: org.apache.rocketmq.store.ha.DefaultHAService
    method: addConnection
