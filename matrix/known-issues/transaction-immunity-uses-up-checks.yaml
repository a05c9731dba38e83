title: A transaction with a long CHECK_IMMUNITY_TIME_IN_SECONDS can be discarded before its producer receives any check.
harm: lost
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
affected: '>=4.3.0 <=5.5.1'
seen: []
fixed: null
source:
  - org.apache.rocketmq.broker.transaction.queue.TransactionalMessageServiceImpl#check
avoid:
  text: Keep the immunity time below transactionCheckMax times transactionCheckInterval.
  fromSource: true
ownServer: >-
  Counts no checks during that time (reference-impl/broker/transactions/verdict.ts).
cause: >-
  Every round counts as a check, including those within the immunity time.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/broker/src/main/java/org/apache/rocketmq/broker/transaction/queue/TransactionalMessageServiceImpl.java]
note: Found in the source; no scenario reproduces it on a release.
