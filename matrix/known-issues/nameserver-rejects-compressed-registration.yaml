title: A NameServer cannot read the registration of a 4.x broker with compressedRegister, so that broker is missing from the routes.
harm: stopped
always: true
role: namesrv
hits:
  modes: [controller, fixed-roles, dledger, single]
  beside: old-compressing-broker
affected: '5.0.0'
seen: []
fixed: 5.1.0
source:
  - org.apache.rocketmq.common.protocol.body.RegisterBrokerBody#decode (takes the version of the broker into account since 5.1.0)
avoid:
  text: Remove compressedRegister from the brokers' files before you upgrade the NameServers.
  fromSource: true
cause: The NameServer expects static topic mappings at the end of a compressed registration. 4.x brokers do not send them.
references: [https://github.com/apache/rocketmq/issues/5536]
note: Found in the source; not observed on a release.
