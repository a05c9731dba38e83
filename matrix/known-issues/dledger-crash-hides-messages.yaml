title: After one crash, a DLedger broker hides acknowledged messages, even with SYNC_FLUSH. While it leads, consumers do not get them.
harm: lost
trigger: a broker is killed
role: broker
hits:
  modes: [dledger]
affected: '>=5.3.0 <=5.5.1'
seen: [5.5.1]
fixed: null
source:
  - org.apache.rocketmq.store.dledger.DLedgerCommitLog#dledgerRecoverAbnormally (new in 5.2.0, where dledger-queues-emptied-after-kill ends the recovery first)
  - org.apache.rocketmq.store.DefaultMessageStore#start (dispatches from the committed end of the log, not from the end of the queues)
avoid: null
cause: >-
  Crash recovery adds up the sizes of the messages in the last log file, but omits DLedger's header of 48 bytes before each. It takes the
  sum for the end of the log, and removes the consume queue entries beyond it. Nothing adds them again.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/store/src/main/java/org/apache/rocketmq/store/dledger/DLedgerCommitLog.java]
introducedBy: 7599
searched: 2027-01-04
proof:
  scenario: dledger-crash-hides-messages
shows:
  - scenarios: [dledger-crash-hides-messages]
    steps: [no acknowledged message is lost]
    # The broker acknowledged them, cut its queues after a crash, and removed nothing from its log in between.
    loses:
      acknowledged:
        from: 'Finish handling broker role change succ=true term=\d+ role=LEADER'
        to: 'dledger maxPhyOffsetOfConsumeQueue\(\d+\) >= processOffset'
        unless: '\[TRUNCATE\]|role=FOLLOWER'
    failure:
      - { kind: violation, check: [no-acknowledged-loss] }
note: The first affected release was derived from the source.
