title: mqadmin consumerProgress lists no queues for a group of light message queues.
harm: untidy
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
  settings:
    enableLmq: true
affected: '>=4.9.3 <=5.5.1'
seen: []
fixed: null
source:
  - org.apache.rocketmq.broker.offset.ConsumerOffsetManager#whichTopicByConsumer (LmqConsumerOffsetManager does not override it)
avoid: null
ownServer: >-
  Lists the queues (reference-impl/broker/offsets/offset-table.ts).
cause: >-
  The offsets of such groups are in a separate table, which the lookup of their topics ignores.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/broker/src/main/java/org/apache/rocketmq/broker/offset/ConsumerOffsetManager.java]
note: Found in the source; no scenario reproduces it on a release.
