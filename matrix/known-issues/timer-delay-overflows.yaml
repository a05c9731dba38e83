title: A timer message whose delay overflows 64 bits is delivered immediately instead of being refused.
harm: untidy
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
  settings:
    timerWheelEnable: true
affected: '>=5.0.0 <=5.5.1'
seen: []
fixed: null
source:
  - org.apache.rocketmq.broker.util.HookUtils#transformTimerMessage
avoid: null
ownServer: >-
  Refuses it (reference-impl/broker/timer/due-time.ts).
cause: >-
  The due time wraps around to the past, where timerMaxDelaySec is not checked.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/broker/src/main/java/org/apache/rocketmq/broker/util/HookUtils.java]
note: Found in the source; no scenario reproduces it on a release.
