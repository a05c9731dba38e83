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
avoid:
  text: >-
    Set recheckReputOffsetFromCq=true on every broker, so that it refills its queues from the log when it starts. That does not bring back
    the messages of an earlier crash, and runs with it lost others in a restart.
  settings: { recheckReputOffsetFromCq: true }
  fromSource: true
cause: >-
  Crash recovery adds up the sizes of the messages in the last log file, but omits DLedger's header of 48 bytes before each. It takes the
  sum for the end of the log, and removes the consume queue entries beyond it. Nothing adds them again.
analysis:
  history:
    - A broker has acknowledged messages in its log and its consume queues, and is killed. It can be idle, and be leader or follower.
    - Its recovery ends 48 bytes too early for each entry of the last log file, and cuts the queues there.
    - The broker adds only later messages to its queues. The ones in between stay in its log, but consumers cannot read them.
    - If it becomes leader, it gives their queue offsets to new messages. The other replicas have those offsets already, and leave the new messages out of their queues.
  reproduction: >-
    Send 1,000 small messages to a DLedger group, wait for over a minute, kill a broker, and start it again. `mqadmin topicStatus` shows shorter queues
    once that broker leads. The wait lets 5.5.1 write its checkpoint of the queues, without which it cuts nothing. The scenario shortens that interval.
  fixLimits: Switchlab has no patch for it. Recovery would have to count each entry's header.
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
note: >-
  The first affected release was derived from the source. So was the size of the loss: it is the headers' share of the last log file, and
  therefore grows with that file, and is larger for small messages. With recheckReputOffsetFromCq=true, 5.5.1 returned every message after the
  crash (scenario dledger-crash-with-recheck). The setting does not count as proved, because that scenario loses other messages when all
  brokers restart afterwards. Some of those losses are dledger-leader-reuses-queue-offsets, and others are unexplained.
