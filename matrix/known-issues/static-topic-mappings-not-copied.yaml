title: After a failover, a static topic has lost its mapping, so its logical queues show other messages and their offsets start again.
harm: damaged
role: broker
hits:
  modes: [controller, fixed-roles, dledger]
affected: '>=5.1.1 <=5.5.1'
seen: [5.5.1]
fixed: null
source:
  - org.apache.rocketmq.broker.slave.SlaveSynchronize#syncTopicConfig (5.1.0 copies the mappings; commit 9b97eaf5ba removed that for 5.1.1)
avoid:
  text: Send the mapping of a static topic to every broker of the group, including the slaves.
ownServer: >-
  Its slaves copy the mappings (reference-impl/broker/static-topics/mapping-table.ts).
cause: >-
  When the version of the master's mappings has changed, a slave adopts that version, but copies the table of topics a second time in
  place of the mappings. As master, it treats each logical queue as the physical queue with the same id.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/broker/src/main/java/org/apache/rocketmq/broker/slave/SlaveSynchronize.java]
proof:
  scenario: static-topic-survives-failover
shows:
  - scenarios: [static-topic-survives-failover]
    steps: [every running replica has that static topic]
    failure:
      - { kind: timeout, id: [static-topic-kept], fields: { missing: '(?!.*perm).*totalQueues' } }
note: The scenario static-topic-on-every-replica runs the workaround.
