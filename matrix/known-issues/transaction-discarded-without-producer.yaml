title: An open transaction is discarded when no producer of its group is connected for 15 checks.
harm: lost
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
affected: '>=4.3.0 <=5.5.1'
seen: []
fixed: null
source:
  - org.apache.rocketmq.broker.transaction.queue.TransactionalMessageServiceImpl#needDiscard
  - org.apache.rocketmq.broker.transaction.AbstractTransactionalMessageCheckListener#sendCheckMessage
avoid:
  text: Keep a producer of each group connected, or raise transactionCheckMax.
  fromSource: true
ownServer: >-
  Does not count checks without a producer, nor those made with too few replicas in sync
  (reference-impl/broker/transactions/check-round.ts).
cause: >-
  A check counts towards transactionCheckMax even if there is no producer to send it to.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/broker/src/main/java/org/apache/rocketmq/broker/transaction/queue/TransactionalMessageServiceImpl.java]
note: Found in the source; not observed on a release.
shows:
  - in: search
    failure: [{ check: [committed-delivered] }]
    logs: ['Check transaction failed, channel is null']
    loses: { namedBy: 'MsgExt:.* has been checked too many times' }
