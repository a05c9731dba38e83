title: A new broker cannot join a group if the id that the controllers offer is already in use.
harm: stopped
role: controller
hits:
  modes: [controller]
affected: '>=5.1.1 <=5.5.1'
seen: []
fixed: null
source:
  - org.apache.rocketmq.controller.impl.manager.BrokerReplicaInfo#addBroker
avoid: null
ownServer: >-
  Offers a free id (reference-impl/controller/state/replicas.ts).
cause: >-
  The next id is a counter of registrations, although a broker with an existing identity file can register with a higher id.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/controller/src/main/java/org/apache/rocketmq/controller/impl/manager/BrokerReplicaInfo.java]
note: Found in the source; no scenario reproduces it on a release.
