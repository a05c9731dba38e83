title: A killed DLedger leader can restart with wrong consume queues. If it leads again, some acknowledged messages cannot be read.
harm: lost
role: broker
hits:
  modes: [dledger]
affected: '>=5.3.0 <=5.5.1'
seen: []
fixed: null
source:
  - org.apache.rocketmq.store.dledger.DLedgerCommitLog#dledgerRecoverAbnormally
avoid: null
cause: Crash recovery adds uncommitted messages to the consume queues. DLedger later truncates them, but only from the log.
analysis:
  history:
    - Leader A appends messages that no follower has, and is killed. B is elected, and acknowledges others at the same queue offsets.
    - A restarts, and queues its whole log. It then replaces the uncommitted end with B's messages.
    - A leaves those out of its queues, because their offsets are taken.
  fixLimits: With the rule, the scenario can still fail with equal replicas and an outdated route, which is unexplained. By the source, the rule brings back [an older bug](../reference/known-issues.md#dledger-queues-not-rebuilt-after-crash).
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/store/src/main/java/org/apache/rocketmq/store/dledger/DLedgerCommitLog.java]
introducedBy: 7599
searched: 2027-01-01
proof:
  scenario: dledger-uncommitted-at-crash
shows:
  - scenarios: [dledger-uncommitted-at-crash]
    steps: [every replica returns the same messages]
    log: 'dledger recover physics file end[^]*\[TRUNCATE\]'
    failure:
      - { kind: assertion, id: [replica-messages-equal] }
note: >-
  The first affected release was derived from the source. The same method also removes valid queue entries, which is
  dledger-crash-hides-messages.
