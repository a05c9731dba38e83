title: After a failover, producers receive checks for transactions that have already ended, and a second commit delivers the message twice.
harm: doubled
role: broker
hits:
  modes: [controller, dledger]
affected: '>=5.1.0 <=5.5.1'
seen: [5.3.3, 5.5.0]
fixed: null
source:
  - org.apache.rocketmq.broker.transaction.queue.TransactionalMessageServiceImpl#batchSendOpMessage (added in 5.1.0; the same in 5.5.1)
  - org.apache.rocketmq.broker.slave.SlaveSynchronize#syncConsumerOffset (the progress of the checks is copied with the consumer offsets)
avoid:
  text: Make consumers ignore duplicate messages. A shorter transactionOpBatchInterval (3000 by default) reduces their number.
  fromSource: true
ownServer: >-
  Writes commits and rollbacks before it responds. With messageIndexEnable, a new master also finds commits in its log
  (reference-impl/broker/transactions/recover-half-messages.ts). A new master rereads the minute before its check offsets, and checks each
  transaction once (reference-impl/broker/transactions/recover-half-messages.ts).
cause: >-
  The master records ended transactions in batches, up to transactionOpBatchInterval later. The new master treats transactions that were
  not yet recorded as open, and also starts checking from an older offset.
references: [https://github.com/apache/rocketmq/issues/5574]
proof:
  scenario: transactions-failover
shows:
  - log: 'Begin to change to master, .* new Epoch:([2-9]|\d\d)'
    failure:
      - { kind: violation, check: [committed-once], undisturbed: true }
  - scenarios: [transactions-failover]
    steps: [every transaction ends once]
    failure:
      - { kind: violation, check: [committed-once] }
    sometimes: true
  - scenarios: [pending-master-hangs]
    steps: [every transaction ends once]
    failure:
      - { kind: violation, check: [committed-once] }
    sometimes: true
  - scenarios: [pending-repeated-requests]
    steps: [every transaction ends once]
    failure:
      - { kind: violation, check: [committed-once] }
    sometimes: true
  - scenarios: [pending-after-truncation]
    steps: [every transaction ends once]
    failure:
      - { kind: violation, check: [committed-once] }
    sometimes: true
note: Observed in controller mode; for DLedger, found in the source.
