title: A broker that has handled a transaction keeps one core busy whenever no other transaction follows, also as a slave.
harm: untidy
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
affected: '>=5.5.0 <=5.5.1'
seen: [5.5.1]
fixed: null
source:
  - org.apache.rocketmq.broker.transaction.queue.TransactionalMessageServiceImpl#batchSendOpMessage (5.3.3 lacks the cause; the upstream report is for 5.5.0)
avoid: null
cause: >-
  The next wake-up is computed from the last write, even if nothing is queued. Once that write is older than transactionOpBatchInterval, the
  thread TransactionalOpBatchService no longer sleeps.
references: [https://github.com/apache/rocketmq/issues/10966, https://github.com/apache/rocketmq/pull/10967]
note: Seen in the CPU times of a broker's threads during a campaign; no scenario measures it.
