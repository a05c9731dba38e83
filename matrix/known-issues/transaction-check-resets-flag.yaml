title: A transactional message that is committed after a check is delivered with its flag set to 0.
harm: damaged
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
affected: '>=4.3.0 <=5.5.1'
seen: []
fixed: null
source:
  - org.apache.rocketmq.broker.transaction.queue.TransactionalMessageBridge#renewHalfMessageInner
avoid:
  text: Use a property instead of the flag.
ownServer: >-
  Preserves the flag (reference-impl/broker/transactions/half-message.ts).
cause: >-
  A check stores a copy of the half message, and the copy omits the flag.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/broker/src/main/java/org/apache/rocketmq/broker/transaction/queue/TransactionalMessageBridge.java]
note: Found in the source; no scenario reproduces it on a release.
