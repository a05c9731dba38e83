title: RocksDB timers that become due on a full disk are lost, even with timerEnableRetryUntilSuccess.
harm: lost
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
  settings:
    timerRocksDBEnable: true
affected: '>=5.4.0 <=5.5.1'
seen: [5.5.1]
fixed: null
source:
  - org.apache.rocketmq.store.timer.rocksdb.TimerMessageRocksDBStore.TimerMessageReputService#putMsgWithRetry
avoid: null
cause: >-
  This timer retries a refused write three times, 100 ms apart, logs "Message processing failed after 3 retries", and continues with the
  next message. No setting lifts that limit.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.5.0/store/src/main/java/org/apache/rocketmq/store/timer/rocksdb/TimerMessageRocksDBStore.java]
note: >-
  With fixed roles, the steps of timers-due-on-full-disk/retrying lost 36 messages on 5.5.1, and none without timerRocksDBEnable (one run
  each). The log names only 35 of them. Turning that setting off is no workaround while timer messages are pending.
