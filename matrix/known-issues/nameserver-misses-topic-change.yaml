title: With forceRegister=false, a NameServer that missed one topic change and received the next keeps incomplete routes.
harm: stopped
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
  settings:
    forceRegister: false
affected: '>=4.3.0 <=5.5.1'
seen: []
fixed: null
source:
  - org.apache.rocketmq.broker.BrokerController#registerBrokerAll and registerIncrementBrokerData
avoid:
  text: Leave forceRegister at its default, true.
  fromSource: true
ownServer: >-
  Registers again with that NameServer. Slaves register every period, to learn of a new master
  (reference-impl/broker/registration/registration.ts).
cause: >-
  An incremental registration carries the broker's current data version, so the periodic check finds nothing to register.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/broker/src/main/java/org/apache/rocketmq/broker/BrokerController.java]
note: Found in the source; no scenario reproduces it on a release.
