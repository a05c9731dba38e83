title: The offsets of a deleted consumer group reappear after a failover. A new group with the same name then skips messages.
harm: lost
role: broker
hits:
  modes: [controller, fixed-roles, dledger]
affected: '>=4.9.0 <=5.5.1'
seen: [5.5.0]
fixed: null
source:
  - org.apache.rocketmq.broker.slave.SlaveSynchronize#syncConsumerOffset (adds the master's offsets to its own and removes none)
avoid:
  text: Check that the consumer group and its offsets are deleted on every broker in the group, including the slaves.
cause: A slave merges the offset table of its master into its own. An entry that the master has deleted stays on the slave.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/broker/src/main/java/org/apache/rocketmq/broker/slave/SlaveSynchronize.java]
note: >-
  5.5.0 copies no offsets at all. On that release, it was observed on a former master, which was killed before it had flushed the
  deletion and kept the offsets as a slave.
shows:
  # This occurs only if a slave copies the offsets, or a master flushes them, between the creation and the deletion of the group.
  - in: audit
    failure:
      - { check: [operator-changes], fields: { role: 'slave|new master', entry: deleted, seen: 'none, offset=[67]' } }
      - { check: [operator-changes], fields: { role: 'slave|new master', entry: deleted, requests: GET_ALL_CONSUMER_OFFSET } }
