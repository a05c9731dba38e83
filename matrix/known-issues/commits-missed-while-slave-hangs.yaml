title: While a slave hangs, producers can receive checks for transactions that have just ended, and a second commit delivers the message twice.
harm: doubled
role: broker
hits:
  modes: [controller]
affected: '>=5.1.0 <=5.5.1'
seen: [5.5.1]
fixed: null
source:
  - org.apache.rocketmq.broker.transaction.queue.TransactionalMessageServiceImpl#check (ended transactions are recorded in batches since 5.1.0)
avoid:
  text: Make consumers ignore duplicate messages.
cause: >-
  The master records an ended transaction up to transactionOpBatchInterval later. If a slave hangs in between, that record cannot be read
  until the slave leaves the SyncStateSet. A transaction check in that period sees only the half message, and asks the producer.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/broker/src/main/java/org/apache/rocketmq/broker/transaction/queue/TransactionalMessageServiceImpl.java]
shows:
  # The log must show that producers were asked before the master closed the slave's connection.
  - scenarios: [pending-slave-hangs]
    steps: [every transaction ends once]
    log: 'Check transaction\. real_topic[^]*ha housekeeping, found this connection'
    failure:
      - { kind: violation, check: [committed-once] }
    sometimes: true
note: >-
  Observed in one of three runs with a hang of 10 s and a check every 4 s: exactly the commits of the last 0.4 s before the hang were checked
  during it, and stored twice. The cause is inferred from that and from the source. An earlier failure of pending-slave-hangs fits, but its
  logs were not kept.
