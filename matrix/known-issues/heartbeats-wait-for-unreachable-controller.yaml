title: While one controller is unreachable, heartbeats to the others are late, and a healthy master can be replaced.
harm: late
role: broker
hits:
  modes: [controller]
affected: '5.0.0'
seen: []
fixed: 5.1.0
source:
  - org.apache.rocketmq.broker.BrokerController#sendHeartbeat (5.0.0 sends to every controller; since 5.1.0 only to those that a probe has reached)
  - org.apache.rocketmq.broker.out.BrokerOuterAPI#sendHeartbeatToController
avoid: null
cause: >-
  Heartbeats to all controllers share four threads with the registration at NameServers. Each heartbeat to a host that does not answer
  occupies a thread until its connection attempt times out, and the others queue behind it.
upstream: 5929
references: [https://github.com/apache/rocketmq/issues/5929, https://github.com/apache/rocketmq/pull/5930]
note: Found in the source; not observed on a release.
