title: A master that is cut off together with a slave delivers messages that the group later discards, and consumers then skip other messages.
harm: lost
trigger: a master and one slave are cut off from the others
role: broker
hits:
  modes: [controller]
  replicas: 3
affected: '>=5.0.0 <=5.1.0'
seen: [5.1.0]
fixed: 5.1.1
source:
  - org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService#computeConfirmOffset (up to 5.1.0 it considers only connected slaves; since 5.1.1 a missing slave holds the offset back)
avoid: null
cause: >-
  The offset up to which consumers may read is computed from the connected slaves, not from all members of the SyncStateSet. If one slave
  is disconnected and another is still connected, the old master delivers messages that the disconnected slave never received. After a
  restart, it delivers its whole log.
upstream: 6662
references: [https://github.com/apache/rocketmq/issues/6662, https://github.com/apache/rocketmq/issues/6728, https://github.com/apache/rocketmq/issues/6703, https://github.com/apache/rocketmq/issues/6609]
proof:
  scenario: member-killed-while-master-cut-off
requirement: CTL-REG-06
shows:
  # The period begins when a slave's connection closes, and ends when the controllers have agreed to a smaller set.
  - scenarios: [master-and-slave-cut-from-controllers]
    steps: [no acknowledged message is lost]
    delivered: { from: ReadSocketService service end, to: 'Sync state set changed from|Begin to change to|$' }
    failure:
      - { kind: violation, check: [given-out-stays] }
    sometimes: true
note: >-
  It requires three brokers. These releases deliver such messages, but do not acknowledge them with allAckInSyncStateSet. From 5.4.0 on,
  CTL-REG-06 fails for another reason, introduced by pull request 9897; see lone-master-acknowledges.
