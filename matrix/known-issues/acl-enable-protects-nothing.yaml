title: A broker that is upgraded with aclEnable=true silently accepts all clients.
harm: exposed
always: true
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
  settings:
    aclEnable: true
    authenticationEnabled: false
affected: '>=5.3.3 <=5.5.1'
seen: [5.3.3]
fixed: null
source:
  - org.apache.rocketmq.broker.BrokerController#initialAcl (removed in 5.3.3)
  - org.apache.rocketmq.common.BrokerConfig#aclEnable (still read in 5.5.1, but unused)
avoid:
  text: Before the upgrade, or at once if it is done, give every broker the six ACL 2.0 settings in docs/development/security.md, and set migrateAuthFromV1Enabled=true to import the accounts. Without innerClientAuthenticationCredentials, a failover loses all topics.
  fromSource: true
cause: 5.3.3 removed the old access control and its files. The setting is still accepted, so the broker starts normally but checks no requests.
references: [https://github.com/apache/rocketmq/pull/9363]
