title: After a power loss, a broker can lose its topics, groups or consumer offsets, or refuse to start.
harm: lost
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
affected: '>=4.0.0 <=5.3.3'
seen: []
fixed: 5.3.4
source:
  - org.apache.rocketmq.common.ConfigManager#persist (forces the file to disk since 5.3.4)
  - org.apache.rocketmq.common.MixAll#string2File
avoid:
  text: Check that store/config is backed up to another machine every few minutes.
  procedures:
    restore-file: For each damaged table, before the first start after a power loss
cause: >-
  The files in store/config and their .bak copies are rewritten every few seconds, one right after the other, and neither is flushed to
  disk. A power loss can leave both empty, so that the broker starts without this data, or half written, so that it fails to start.
upstream: 9705
references: [https://github.com/apache/rocketmq/issues/9705, https://github.com/apache/rocketmq/issues/5905]
note: >-
  It requires a host failure; a killed process loses nothing this way. In sync-flush-power-loss, 5.3.3 loses a topic and a group that were created
  seconds earlier, and 5.5.1 does not.
notReproduced: The lab's simulated power loss returns JSON tables to an earlier version, and never leaves them empty or half written. Emptying them by hand would stop the fixed releases too, and so prove nothing.
shows:
  - scenarios: [sync-flush-power-loss]
    log: The power loss reverts \S+/config/(topics|subscriptionGroup)\.json\n
    failure:
      - { kind: violation, check: [operator-changes] }
    sometimes: true
  - in: search
    failure: [{ check: [replica-topics] }, { check: [recovery], id: [exit, writes] }]
    logs: [The power loss reverts \S+/config/\w+\.json]
    checksBack: 1
