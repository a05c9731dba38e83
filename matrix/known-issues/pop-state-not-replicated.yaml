title: With popConsumerKVServiceEnable, messages that POP consumers have not acknowledged are not redelivered after a failover.
harm: lost
role: broker
hits:
  modes: [controller, dledger]
  settings:
    popConsumerKVServiceEnable: true
affected: '>=5.3.2 <=5.5.1'
seen: []
fixed: null
source:
  - org.apache.rocketmq.broker.pop.PopConsumerService (keeps its records in a local RocksDB)
avoid:
  text: Leave popConsumerKVServiceEnable at its default, false.
  settings: { popConsumerKVServiceEnable: false }
  fromSource: true
ownServer: >-
  Always keeps the POP state in the log (reference-impl/broker/pop/revive-log.ts).
cause: >-
  The records of in-flight messages are not in the commit log, so the new master does not have them.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/broker/src/main/java/org/apache/rocketmq/broker/pop/PopConsumerService.java]
note: Found in the source; not observed on a release.
