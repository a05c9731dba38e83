title: Timer messages that became due more than 7 days before the broker starts are never delivered.
harm: lost
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
  settings:
    timerWheelEnable: true
affected: '>=5.0.0 <=5.5.1'
seen: []
fixed: null
source:
  - org.apache.rocketmq.store.timer.TimerMessageStore#recover
avoid: null
ownServer: >-
  Delivers them (reference-impl/broker/timer/timer-service.ts).
cause: >-
  Recovery moves the read time forward to the start of the timer wheel, which spans 7 days at the default precision.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/store/src/main/java/org/apache/rocketmq/store/timer/TimerMessageStore.java]
note: Found in the source; no scenario reproduces it on a release.
