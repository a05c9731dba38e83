title: Turning on enableLmq on a broker that has consumers resets the offsets of every group.
harm: lost
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
  settings:
    enableLmq: true
affected: '>=4.9.3 <=5.5.1'
seen: []
fixed: null
source:
  - org.apache.rocketmq.broker.offset.LmqConsumerOffsetManager#configFilePath
avoid:
  text: Set enableLmq only on new brokers, or stop the consumers and restore their offsets after the change.
  fromSource: true
ownServer: >-
  Imports consumerOffset.json (reference-impl/broker/offsets/offset-table.ts).
cause: >-
  With enableLmq, the broker keeps all offsets in another file, and does not import consumerOffset.json.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/broker/src/main/java/org/apache/rocketmq/broker/offset/LmqConsumerOffsetManager.java]
note: Found in the source; not observed on a release.
