title: After a controller was briefly unreachable, a broker sends it no heartbeats until the next scan, so that controller can consider the broker dead.
harm: late
role: broker
hits:
  modes: [controller]
affected: '>=5.1.0 <=5.5.1'
seen: []
fixed: null
source:
  - org.apache.rocketmq.broker.controller.ReplicasManager#scanAvailableControllerAddresses
avoid: null
cause: >-
  Heartbeats go only to the controllers that were reachable at the last scan.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/broker/src/main/java/org/apache/rocketmq/broker/controller/ReplicasManager.java]
note: Found in the source; no scenario reproduces it on a release.
