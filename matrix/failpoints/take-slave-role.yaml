# The broker knows the new master. A former master still accepts sends.
text: before it takes the role of slave
role: broker
reference: true
reachedBy: [demotion, start]
java:
  - releases: '>=5.3.3'
    class: org.apache.rocketmq.broker.controller.ReplicasManager
    method: changeToSlave
    at: INVOKE stopCheckSyncStateSet
