title: With compressedRegister, a broker prints "boot success" but is missing from the routes.
harm: stopped
always: true
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
  settings:
    compressedRegister: true
affected: '>=5.0.0 <=5.5.1'
seen: [5.3.3]
fixed: null
source:
  - org.apache.rocketmq.broker.out.BrokerOuterAPI#registerBrokerAll (sets the header field compressed to false since 5.0.0, and still in 5.5.1)
avoid:
  text: Remove compressedRegister from the file before the broker starts on 5.x.
  settings: { compressedRegister: false }
  fromSource: true
ownServer: >-
  Flags its registrations as compressed (reference-impl/broker/registration/registration.ts).
cause: >-
  The broker compresses its registration but flags it as uncompressed, so NameServers cannot decode it.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/broker/src/main/java/org/apache/rocketmq/broker/out/BrokerOuterAPI.java]
note: The first and last affected releases were determined from the source.
