# New sends are refused. A former master still has its replication connections.
text: before it follows a new master
role: broker
reference: true
reachedBy: [demotion, start]
java:
  - releases: '>=5.3.3'
    class: org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService
    method: changeToSlave
