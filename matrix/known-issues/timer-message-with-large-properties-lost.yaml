title: A timer message whose properties are close to the 32 KiB limit is acknowledged but never delivered.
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
  - org.apache.rocketmq.store.timer.TimerMessageStore#doPut
avoid:
  text: Keep the properties of timer messages well below 32 KiB.
ownServer: >-
  Refuses it (reference-impl/broker/timer/timer-message.ts).
cause: >-
  The broker adds its own properties when the message is due. If they no longer fit, it drops the message without a retry.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/store/src/main/java/org/apache/rocketmq/store/timer/TimerMessageStore.java]
note: Found in the source; no scenario reproduces it on a release.
