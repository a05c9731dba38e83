title: A DLedger broker that is leader right after its restart can give new messages the queue offsets of old ones. They are never delivered.
harm: lost
role: broker
hits:
  modes: [dledger]
affected: '>=4.5.0 <=5.5.1'
seen: [4.9.7]
fixed: null
source:
  - org.apache.rocketmq.broker.BrokerStartup (resets brokerId for DLedger, but not brokerRole)
  - org.apache.rocketmq.broker.dledger.DLedgerRoleChangeHandler#handle (recovers the queue offsets only after the log is dispatched)
  - org.apache.rocketmq.store.DefaultMessageStore#recoverTopicQueueTable (replaces the next offsets without the append lock; read in 4.9.7)
  - org.apache.rocketmq.store.ConsumeQueue#putMessagePositionInfo (ignores a message whose queue offset is taken)
avoid: null
cause: >-
  A new leader is meant to refuse sends, as a slave, until its whole log is in the consume queues. But a broker starts with the role
  ASYNC_MASTER, or with SYNC_MASTER if updateBrokerConfig saved its settings while it was leader. If its first DLedger role is leader,
  it is never made a slave. It accepts sends at once, and numbers them from queues that lack the last messages before the restart.
  The role change then resets the next offsets from the queues, without a lock, and forgets the messages that are being appended.
  In both cases, every replica leaves the message with the reused offset out of its queue.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-4.9.7/broker/src/main/java/org/apache/rocketmq/broker/dledger/DLedgerRoleChangeHandler.java]
shows:
  # A queue offset was reused before the first role change had finished.
  - loses:
      acknowledged:
        from: 'Begin handling broker role change term=\d+ role=LEADER currStoreRole=A?SYNC_MASTER(?:(?!Begin to change to master|Begin handling broker role)[^])*?Build +consume queue repeatedly'
        to: Finish handling broker role change
    failure:
      - { kind: violation, check: [no-acknowledged-loss] }
  # The broker accepted sends during its first role change, and reused a queue offset just after it had reset them.
  - loses:
      sent:
        from: 'boot success(?:(?!Begin handling broker role)[^])*Begin handling broker role change term=\d+ role=LEADER currStoreRole=A?SYNC_MASTER'
        to: Finish handling broker role change
      acknowledged: { from: Begin to change to master, to: 'Build +consume queue repeatedly', unless: boot success }
    failure:
      - { kind: violation, check: [no-acknowledged-loss] }
note: >-
  Observed on 4.9.7 after the leader was killed and restarted within seconds, and after all brokers restarted under traffic. The range of
  releases was derived from the source.
