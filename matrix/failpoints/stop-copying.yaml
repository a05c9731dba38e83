# The broker knows that it is elected, and still replicates.
text: before it stops copying from its former master
role: broker
reference: true
reachedBy: [promotion]
java:
  - releases: '>=5.3.3'
    class: org.apache.rocketmq.broker.controller.ReplicasManager
    method: changeToMaster
    at: INVOKE handleSlaveSynchronize
