title: With jRaft controllers, a master that hangs but keeps its connections is never replaced.
harm: stopped
role: controller
hits:
  modes: [controller]
  settings:
    controllerType: jRaft
affected: '>=5.2.0 <=5.3.3'
seen: [5.3.3]
fixed: 5.3.4
source:
  - org.apache.rocketmq.controller.impl.heartbeat.RaftBrokerHeartBeatManager#scanNotActiveBroker (new in 5.2.0; the comparison was reversed in 5.3.4)
avoid:
  text: Use DLedger controllers, which are the default.
  settings: { controllerType: DLedger }
  proof: scan-interval/3000
cause: >-
  The scan for silent brokers is meant to start some time after the first heartbeat. The comparison is reversed, so the scan stops at
  that time instead. These controllers then detect a failed broker only when its connection closes.
upstream: 9717
references: [https://github.com/apache/rocketmq/issues/9717, https://github.com/apache/rocketmq/pull/9718, https://github.com/apache/rocketmq/issues/10416]
requirement: CTL-REG-16
proof:
  scenario: jraft-paused-master
shows:
  - scenarios: [jraft-paused-master]
    steps: [the second replica is elected]
    log: 'has not received any heartbeat from broker, skip scan'
    failure:
      - { kind: timeout, id: [master-elected], fields: { recordedMaster: lost master, lostMaster: dead, candidate: in sync } }
note: Issue 10416 reports it for 5.5.0, but the sources of 5.3.4 to 5.5.1 contain the fix.
