text: before it opens its store for writes
role: broker
reference: true
reachedBy: [start]
java:
  - releases: '>=5.3.3'
    class: org.apache.rocketmq.broker.controller.ReplicasManager
    method: setFenced
    if: '!$1'
