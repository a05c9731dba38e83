title: A controller considers a broker dead when the connection of its first heartbeat closes, even if it already uses a newer one.
harm: late
role: controller
hits:
  modes: [controller]
  settings:
    controllerType: DLedger
affected: '>=5.0.0 <=5.5.1'
seen: []
fixed: null
source:
  - org.apache.rocketmq.controller.impl.heartbeat.DefaultBrokerHeartbeatManager#onBrokerHeartbeat
avoid: null
ownServer: >-
  Waits for the newest connection to close (reference-impl/controller/state/liveness.ts).
cause: >-
  Later heartbeats update the time of the entry, but not its connection.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/controller/src/main/java/org/apache/rocketmq/controller/impl/heartbeat/DefaultBrokerHeartbeatManager.java]
note: Found in the source; no scenario reproduces it on a release.
