title: A DLedger broker that starts with brokerRole=SLAVE and transientStorePoolEnable refuses every send once it is the leader.
harm: stopped
always: true
role: broker
hits:
  modes: [dledger]
  settings:
    transientStorePoolEnable: true
    brokerRole: SLAVE
affected: '>=5.0.0 <=5.5.1'
seen: [5.5.1]
fixed: null
source:
  - org.apache.rocketmq.store.DefaultMessageStore#isTransientStorePoolEnable (checks the current role outside controller mode; in 5.0.0, MessageStoreConfig does)
avoid:
  text: Remove brokerRole, which DLedger assigns itself, or set transientStorePoolEnable=false.
  settings: { transientStorePoolEnable: false }
  fromSource: true
cause: >-
  The buffer pool is filled only at startup, and not for a slave. An election changes the broker's role, after which it counts the
  empty pool as exhausted, and rejects sends as busy.
references: [https://github.com/apache/rocketmq/issues/2457]
proof:
  scenario: dledger-store-pool-slave-leads
requirement: CTL-REG-71
shows:
  - scenarios: [dledger-store-pool-slave-leads]
    steps: [sends are acknowledged]
    failure:
      - { kind: timeout, id: [send-outcome], fields: { remark: '.*REJECTREQUEST.*' } }
  - log: 'Finish handling broker role change succ=true .*role=LEADER'
    failure:
      - { kind: timeout, fields: { lastRemark: '.*REJECTREQUEST.*system busy.*' } }
note: The report is about 4.x. 4.9.7 has the same check of the role, but uses the pool only with ASYNC_FLUSH. It has not been run with these settings.
