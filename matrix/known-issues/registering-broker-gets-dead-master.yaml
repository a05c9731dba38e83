title: A broker that starts can be told to follow a dead master, and the group stays without a master.
harm: stopped
role: controller
hits:
  modes: [controller]
affected: '>=5.0.0 <=5.0.0'
seen: []
fixed: 5.1.0
source:
  - org.apache.rocketmq.controller.impl.manager.ReplicasInfoManager#registerBroker (checks that the master is alive since 5.1.0)
avoid:
  text: Start the former master.
cause: >-
  The controller answers a registration with the master on record. If it missed that master's failure, the registration starts no
  election.
upstream: 5631
references: [https://github.com/apache/rocketmq/issues/5631]
