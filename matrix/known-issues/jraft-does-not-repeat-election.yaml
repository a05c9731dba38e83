title: With jRaft controllers, an election that failed is not repeated, and the group stays without a master.
harm: stopped
role: controller
hits:
  modes: [controller]
  settings:
    controllerType: jRaft
affected: '>=5.2.0 <=5.5.0'
seen: []
fixed: 5.5.1
source:
  - org.apache.rocketmq.controller.impl.manager.RaftReplicasInfoManager#checkNotActiveBroker (new in 5.2.0; the negation was removed in 5.5.1)
avoid:
  text: Use DLedger controllers, which are the default.
  settings: { controllerType: DLedger }
  fromSource: true
cause: >-
  The scan for groups with a dead master inverts its liveness check: live brokers are treated as dead, and dead ones as alive. It skips
  groups that need an election, and requests one for groups that have lost only a slave.
upstream: 8380
references: [https://github.com/apache/rocketmq/issues/8380, https://github.com/apache/rocketmq/issues/10875, https://github.com/apache/rocketmq/pull/10885]
requirement: CTL-REG-17
proof:
  scenario: jraft-no-majority
shows:
  # The controllers have a leader, and know all that an election needs.
  - scenarios: [jraft-no-majority]
    steps: [the second replica is elected]
    failure:
      - { kind: timeout, id: [master-elected], fields: { recordedMaster: 'lost master|none', lostMaster: dead, candidate: in sync } }
    sometimes: true
note: Up to 5.3.3, this scan almost never runs; see jraft-never-looks-for-silent-brokers.
