title: A transactional message is delivered twice if its producer's commit races with a check.
harm: doubled
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
affected: '>=4.3.0 <=5.5.1'
seen: []
fixed: null
source:
  - org.apache.rocketmq.broker.processor.EndTransactionProcessor#processRequest
avoid: null
ownServer: >-
  Stores the message once, and repeats its response (reference-impl/broker/transactions/commit.ts).
cause: >-
  Each commit stores the message again: the broker does not check whether the transaction has already ended.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/broker/src/main/java/org/apache/rocketmq/broker/processor/EndTransactionProcessor.java]
note: Found in the source; no scenario reproduces it on a release.
