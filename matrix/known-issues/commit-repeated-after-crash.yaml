title: A transactional message is delivered twice if its broker crashes during the commit.
harm: doubled
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
affected: '>=4.3.0 <=5.5.1'
seen: [4.9.7]
fixed: null
source:
  - org.apache.rocketmq.broker.processor.EndTransactionProcessor#processRequest (the same two writes in 4.3.0, 4.9.7, 5.3.3 and 5.5.1)
avoid:
  text: Make consumers ignore duplicate messages.
cause: >-
  A commit first stores the message, and then records that the transaction has ended. After a crash between the two writes, the broker
  asks the producer again, and the second commit stores another copy.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-4.9.7/broker/src/main/java/org/apache/rocketmq/broker/processor/EndTransactionProcessor.java]
shows:
  - scenarios: [transactions-restart]
    steps: [every transaction ends once]
    failure:
      # The issue affects only commits that the crash interrupted, so no acknowledged commit may be among them.
      - { kind: violation, check: [committed-once], fields: { acknowledgedCommits: '0' } }
    sometimes: true
note: Observed once, with fixed roles, for the commit that was in progress when the master was killed.
