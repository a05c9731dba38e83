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
  # A new master has asked about a transaction whose commit had been acknowledged.
  - logs: &asked ['Begin to change to master, .* new Epoch:([2-9]|\d\d)', 'transaction state, the producer commit']
    failure:
      - { kind: violation, check: [committed-once], fields: { acknowledgedCommits: '[1-9]\d*' }, undisturbed: true }
  # A new master that starts from an older offset finds several copies of an open transaction, and asks about each in one pass.
  - logs: &repeated
      - 'Begin to change to master, .* new Epoch:([2-9]|\d\d)'
      - 'Check transaction\. .*uniqKey=(\w+),(?:(?!After check)[^])*?Check transaction\. .*uniqKey=\1,'
    failure:
      - { kind: violation, check: [committed-once], undisturbed: true }
  # A master that returns continues where its own checks ended, although its successor has checked since.
  - logs: &resumed
      - 'Begin to change to slave[^]*Begin to change to master'
      - 'After check.* msgOffset=([1-9]\d*) (?:(?!Before check)[^])*?Start transaction check service thread(?:(?!Before check)[^])*Before check.* msgOffset=\1 '
    failure:
      - { kind: violation, check: [committed-once], undisturbed: true }
  - scenarios: &failovers [transactions-failover, pending-master-hangs, pending-repeated-requests, pending-after-truncation]
    steps: [every transaction ends once]
    logs: *asked
    failure:
      - { kind: violation, check: [committed-once], fields: { acknowledgedCommits: '[1-9]\d*' } }
    sometimes: true
  - scenarios: *failovers
    steps: [every transaction ends once]
    logs: *repeated
    failure:
      - { kind: violation, check: [committed-once] }
    sometimes: true
  - scenarios: *failovers
    steps: [every transaction ends once]
    logs: *resumed
    failure:
      - { kind: violation, check: [committed-once] }
    sometimes: true
note: Observed in controller mode; for DLedger, found in the source.
