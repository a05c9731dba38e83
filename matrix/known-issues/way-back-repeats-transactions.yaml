title: After a downgrade to a release before 5.1.0, the broker repeats the transaction check (checkLocalTransaction) for recently finished transactions. If a producer commits again, the message is delivered twice.
harm: doubled
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
  during: way-back
affected: '>=4.3.0 <=5.0.0'
seen: []
fixed: 5.1.0
source:
  - org.apache.rocketmq.broker.transaction.queue.TransactionalMessageServiceImpl#fillOpRemoveMap (up to 5.0.0 it reads one offset in a record; since 5.1.0 a record has a list)
avoid:
  text: Make consumers ignore duplicate messages.
cause: >-
  Since 5.1.0, a broker records the end of several transactions in one record. An older broker cannot read that record, and treats those
  transactions as open unless it has already checked them.
references: [https://github.com/apache/rocketmq/pull/5386]
note: Found in the source; not observed on a release.
