title: When a controller's clock is set forward, it considers healthy brokers dead and elects new masters.
harm: late
role: controller
hits:
  modes: [controller]
affected: '>=5.0.0 <=5.5.1'
seen: []
fixed: null
source:
  - org.apache.rocketmq.controller.impl.heartbeat.DefaultBrokerHeartbeatManager#scanNotActiveBroker
avoid:
  text: Let NTP slew the clock instead of stepping it.
ownServer: >-
  Uses a monotonic clock (reference-impl/base/clock.ts).
cause: >-
  The age of a heartbeat is measured with the wall clock.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/controller/src/main/java/org/apache/rocketmq/controller/impl/heartbeat/DefaultBrokerHeartbeatManager.java]
note: Found in the source; no scenario reproduces it on a release.
