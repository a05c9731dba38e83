title: A DLedger broker that was killed restarts with truncated consume queues, and messages that are in its log are not delivered.
harm: lost
trigger: a broker is killed
role: broker
hits:
  modes: [dledger]
affected: '5.2.0'
seen: []
fixed: 5.3.0
source:
  - org.apache.rocketmq.store.dledger.DLedgerCommitLog#dledgerRecoverAbnormally (new in 5.2.0, where it requires a property that messages do not have; checks duplicationEnable since 5.3.0)
avoid: null
cause: >-
  Crash recovery expects each message to have a property that is written only when duplication is enabled. The first message fails this
  check, recovery treats it as the end of the log, and the consume queues are truncated to that offset.
references: [https://github.com/apache/rocketmq/issues/8032]
note: The reporter saw it on 5.2.0 after killing a pod. Switchlab has not reproduced it.
