title: A master that is replaced while it checks open transactions takes a minute to become a slave, and floods its log meanwhile.
harm: late
role: broker
hits:
  modes: [controller]
affected: '>=5.0.0 <=5.5.1'
seen: [5.5.1]
fixed: null
source:
  - org.apache.rocketmq.broker.transaction.queue.TransactionalMessageServiceImpl#check (the same retry from 5.0.0 to 5.3.3 and in 5.5.1)
  - org.apache.rocketmq.broker.BrokerController#changeTransactionCheckServiceStatus (waits for that thread)
avoid: null
cause: >-
  A check first writes the half message again, which a slave's store refuses. It retries without a pause until its limit of 60 s, and logs
  "PutBackToHalfQueueReturnResult write failed" each time. The change of role waits for it, so a pair has only one copy for that minute.
analysis:
  history:
    - A is master, and checks open transactions.
    - An operator elects B. A sets its role to `SLAVE`, and waits for the check to end.
    - The check retries its write for 60 s. A copies nothing from B until then.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/broker/src/main/java/org/apache/rocketmq/broker/transaction/queue/TransactionalMessageServiceImpl.java]
searched: 2026-12-30
proof:
  scenario: replaced-while-checking-transactions
shows:
  - scenarios: [replaced-while-checking-transactions]
    steps: [the first replica is a slave]
    log: PutBackToHalfQueueReturnResult write failed
    failure:
      - { kind: timeout }
    sometimes: true
