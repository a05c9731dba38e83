title: After a failover, a second orderly consumer can lock a queue that the first is still consuming.
harm: doubled
role: broker
hits:
  modes: [controller, dledger]
affected: '>=4.5.0 <=5.5.1'
seen: [5.5.1]
fixed: null
source:
  - org.apache.rocketmq.broker.processor.AdminBrokerProcessor#lockBatchMQ (asks the other replicas only with lockInStrictMode, since 5.0.0)
  - org.apache.rocketmq.broker.client.rebalance.RebalanceLockManager (keeps the locks in memory; DLedger groups fail over since 4.5.0)
avoid: null
ownServer: >-
  In controller mode, a master passes each lock on to its slaves (reference-impl/broker/clients/strict-locks.ts).
cause: >-
  Only the master knows who has locked a queue. Its successor grants the queue to the first consumer that asks, while the owner trusts
  its lock for up to 30 s more. If the group rebalances in that time, two consumers process the queue at once.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/broker/src/main/java/org/apache/rocketmq/broker/client/rebalance/RebalanceLockManager.java]
proof:
  scenario: queue-lock-survives-failover
shows:
  - scenarios: [queue-lock-survives-failover]
    steps: [only that consumer can lock that queue]
    failure:
      - { kind: assertion, id: [queue-lock-kept], fields: { grantedTo: rival } }
note: >-
  lockInStrictMode is no workaround. A broker learns its replicas only with enableSlaveActingMaster, which controller mode excludes, and
  without them it grants no lock.
