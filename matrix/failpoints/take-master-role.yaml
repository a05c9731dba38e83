# The new epoch is on disk, and sends are still refused.
text: before it takes the role of master
role: broker
reference: true
reachedBy: [promotion]
java:
  - releases: '>=5.3.3'
    class: org.apache.rocketmq.broker.controller.ReplicasManager
    method: changeToMaster
    at: INVOKE setBrokerId
