title: jRaft controllers fail to compare two brokers that are identified only by name; this has no known effect on a cluster.
harm: untidy
role: controller
hits:
  modes: [controller]
  settings:
    controllerType: jRaft
affected: '>=5.2.0 <=5.5.0'
seen: []
fixed: 5.5.1
source:
  - org.apache.rocketmq.controller.impl.heartbeat.BrokerIdentityInfo#equals (allows for missing parts since 5.5.1)
  - org.apache.rocketmq.controller.impl.manager.RaftReplicasInfoManager#checkNotActiveBroker (creates broker records without cluster and id since 5.2.0)
avoid: null
cause: >-
  Comparing two such brokers throws a NullPointerException. A controller only ever compares them with fully identified brokers, which
  works.
references: [https://github.com/apache/rocketmq/issues/10876, https://github.com/apache/rocketmq/pull/10886]
requirement: CTL-REG-24
note: Found in the source; not observed. The class has existed since 5.1.1, but DLedger controllers never create such broker records.
