title: If a failover comes between an offset reset and the next pull of a running consumer, the consumer ignores the reset.
harm: untidy
role: broker
hits:
  modes: [controller, dledger]
affected: '>=5.1.0 <=5.5.1'
seen: [5.5.1]
fixed: null
source:
  - org.apache.rocketmq.broker.offset.ConsumerOffsetManager#assignResetOffset (the table of pending resets exists since 5.1.0)
  - org.apache.rocketmq.broker.slave.SlaveSynchronize#syncConsumerOffset (copies only the committed offsets)
avoid:
  text: Stop the consumers before you reset their offsets. When they start, they ask for the offsets, which the slaves copy.
ownServer: >-
  Its slaves get the pending resets too (reference-impl/broker/offsets/offset-table.ts).
cause: >-
  A broker that resets offsets itself tells a running consumer in the response to its next pull. It keeps that pending reset only in
  memory. A new master answers the pull as usual, and the consumer's next commit overwrites the offset that the operator set.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/broker/src/main/java/org/apache/rocketmq/broker/offset/ConsumerOffsetManager.java]
proof:
  scenario: pending-reset-survives-failover
shows:
  - scenarios: [pending-reset-survives-failover]
    steps: [the next pull of that consumer is set back]
    failure:
      - { kind: assertion, id: [pending-reset-kept], fields: { next: '[23]' } }
note: It needs useServerSideResetOffset, the default since 5.2.0. The scenario's previous step shows the offset that a restarted consumer gets.
