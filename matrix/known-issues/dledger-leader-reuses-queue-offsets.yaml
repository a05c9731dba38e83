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
  - org.apache.rocketmq.store.ConsumeQueue#putMessagePositionInfo (ignores a message whose queue offset is taken)
avoid: null
cause: >-
  A new leader is meant to refuse sends, as a slave, until its whole log is in the consume queues. But a broker starts with the role
  ASYNC_MASTER, or with SYNC_MASTER if updateBrokerConfig saved its settings while it was leader. If its first DLedger role is leader,
  it is never made a slave. It accepts sends at once, and numbers them from queues that lack the last messages before the restart.
  Every replica then leaves the new message out of its queue.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-4.9.7/broker/src/main/java/org/apache/rocketmq/broker/dledger/DLedgerRoleChangeHandler.java]
shows:
  # A queue offset was reused before the first role change had finished.
  - loses:
      acknowledged:
        from: 'Begin handling broker role change term=\d+ role=LEADER currStoreRole=A?SYNC_MASTER(?:(?!Begin to change to master|Begin handling broker role)[^])*?Build +consume queue repeatedly'
        to: Finish handling broker role change
    failure:
      - { kind: violation, check: [no-acknowledged-loss] }
note: >-
  Observed on 4.9.7 after the leader was killed and restarted within seconds. The range of releases was derived from the source.
  A group of 4.9.7 can also lose messages when all its brokers restart under traffic, as at the end of acl-files-groups-survive. A leader
  can then reuse an offset just after it has recovered its queue offsets. An append in flight at that moment is suspected, but not proven,
  so such a result stays unexplained.
