title: A transactional message with a delay level is acknowledged, but its commit does not find it. Java clients avoid this by removing the level.
harm: lost
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
affected: '>=4.3.0 <=5.5.1'
seen: []
fixed: null
source:
  - org.apache.rocketmq.broker.transaction.queue.TransactionalMessageBridge#parseHalfMessageInner
avoid:
  text: Do not set a delay level on transactional messages.
ownServer: >-
  Drops the delay, as Java clients do (reference-impl/broker/transactions/half-message.ts).
cause: >-
  The half message is stored as an ordinary one, so the delay level moves it to the schedule topic, and the producer gets an offset of
  that topic.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/broker/src/main/java/org/apache/rocketmq/broker/transaction/queue/TransactionalMessageBridge.java]
note: Found in the source; no scenario reproduces it on a release.
