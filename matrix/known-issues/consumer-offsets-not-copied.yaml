title: Slaves never copy consumer offsets, so after a failover, consumer groups consume many old messages again.
harm: lost
trigger: a master is replaced
role: broker
hits:
  modes: [controller, fixed-roles, dledger]
affected: '5.5.0'
seen: [5.5.0]
fixed: 5.5.1
source:
  - org.apache.rocketmq.broker.offset.ConsumerOffsetManager (5.5.0 adds a second table to the master's answer; 5.5.1 leaves it out)
  - org.apache.rocketmq.remoting.protocol.body.ConsumerOffsetSerializeWrapper (does not know that table in 5.5.0)
avoid: null
cause: >-
  The master's response contains a table that slaves do not know, with unquoted queue ids. The JSON library cannot skip it and throws, so
  every copy fails with "SyncConsumerOffset Exception". A new master resets groups to the offsets that it had when it was last master, or
  to the beginning.
upstream: 10284
references: [https://github.com/apache/rocketmq/issues/10284, https://github.com/apache/rocketmq/pull/10287]
proof:
  scenario: offsets-survive-failover
requirement: CTL-REG-21
shows:
  - log: 'SyncConsumerOffset Exception'
    failure:
      - { kind: violation, check: [group-progress], undisturbed: true }
      - { kind: timeout, id: [slaves-have-offsets] }
      - { kind: assertion, id: [offset-reset-kept] }
  - in: audit
    log: 'SyncConsumerOffset Exception'
    failure:
      - { check: [operator-changes], fields: { role: 'slave|new master', entry: offset, seen: '\d+' } }
