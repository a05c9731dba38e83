title: In DLedger mode, a consumer group that is reset to a point in time can skip messages that were sent concurrently.
harm: untidy
role: broker
hits:
  modes: [dledger]
affected: '>=4.9.7 <=5.5.1'
seen: [5.5.1]
fixed: null
source:
  - org.apache.rocketmq.store.dledger.DLedgerCommitLog#asyncPutMessage (read in 4.9.7 and 5.5.1)
avoid:
  text: Reset to an earlier time, such as one second before.
cause: >-
  The broker takes a message's store time before it takes the lock of the log. A later message of a queue can therefore have an earlier
  time, and the binary search assumes that times ascend.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.5.1/store/src/main/java/org/apache/rocketmq/store/dledger/DLedgerCommitLog.java]
searched: 2027-01-05
shows:
  - in: audit
    failure:
      - { check: [index], id: [time-lookup], fields: { storeTimes: descending } }
