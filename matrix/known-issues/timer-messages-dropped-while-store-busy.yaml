title: A timer message can be lost if it becomes due while the master's page cache is busy, or while a new log file cannot be created.
harm: lost
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
  settings:
    timerWheelEnable: true
affected: '>=5.0.0 <=5.3.1'
seen: []
fixed: 5.3.2
source:
  - org.apache.rocketmq.store.timer.TimerMessageStore#doPut (up to 5.3.1, it retries only SERVICE_NOT_AVAILABLE without a limit)
  - org.apache.rocketmq.store.DefaultMessageStore#isOSPageCacheBusy
avoid: null
cause: >-
  The store refuses writes as busy once one append has held its lock for osPageCacheBusyTimeOutMills, 1 s by default. After that refusal,
  or a failure to create a file, the timer retries three times, 50 ms apart, and then continues with the next message. It does wait for a
  store that is fenced or has marked its disk as full.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.1/store/src/main/java/org/apache/rocketmq/store/timer/TimerMessageStore.java]
note: >-
  Found in the source; no scenario reproduces it on a release. From 5.3.2 on, avoiding the loss requires
  timerEnableRetryUntilSuccess=true: see timer-messages-dropped-after-three-tries.
