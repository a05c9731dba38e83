title: After a broker restart, a consumer with useHeartbeatV2 may not send its subscriptions again, and its pulls are refused.
harm: stopped
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
affected: '>=5.1.3 <=5.5.1'
seen: []
fixed: null
source:
  - org.apache.rocketmq.broker.processor.ClientManageProcessor#heartBeatV2
avoid:
  text: Leave useHeartbeatV2 off in the clients.
ownServer: >-
  Requests the subscriptions again (reference-impl/broker/clients/clients.ts).
cause: >-
  The broker asks for the subscriptions only if it knows a different fingerprint, and after a restart it knows none.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/broker/src/main/java/org/apache/rocketmq/broker/processor/ClientManageProcessor.java]
note: Found in the source; no scenario reproduces it on a release.
