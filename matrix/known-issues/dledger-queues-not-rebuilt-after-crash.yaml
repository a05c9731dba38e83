title: After a power loss, the consume queues of a DLedger broker can lack their last messages.
harm: lost
role: broker
hits:
  modes: [dledger]
affected: '>=4.5.0 <=5.1.4'
seen: []
fixed: 5.2.0
source:
  - org.apache.rocketmq.store.dledger.DLedgerCommitLog#recoverAbnormally (the same as after a normal stop until 5.2.0)
avoid: null
cause: Crash recovery does not dispatch the end of the log again, so it does not restore queue entries that had not reached the disk.
references: [https://github.com/apache/rocketmq/issues/7355, https://github.com/apache/rocketmq/issues/1397, https://github.com/apache/rocketmq/pull/7599]
note: Known from the reports and the fix; not observed. The fix introduced dledger-queues-emptied-after-kill.
