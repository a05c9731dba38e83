title: After a failover, a consumer group can read a topic again that an operator had forbidden it to read.
harm: exposed
role: broker
hits:
  modes: [controller, fixed-roles, dledger]
affected: '>=5.0.0 <=5.5.1'
seen: [5.3.3, 5.5.0]
fixed: null
source:
  - org.apache.rocketmq.broker.slave.SlaveSynchronize#syncSubscriptionGroupConfig (copies the groups and ignores forbiddenTable)
  - org.apache.rocketmq.broker.subscription.SubscriptionGroupManager#updateForbidden
avoid:
  text: Call updateAndGetGroupReadForbidden on every broker of the group, or use access control.
cause: >-
  A broker keeps the read prohibitions of consumer groups in a second table, separate from the groups. A slave copies only the first
  table, so a prohibition exists only on the broker that received the request.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/broker/src/main/java/org/apache/rocketmq/broker/slave/SlaveSynchronize.java]
proof:
  scenario: read-permission-survives-failover
shows:
  # A replica that did not receive the prohibition has copied the groups since the lab began to ask for it.
  - scenarios: [read-permission-survives-failover]
    steps: [every replica forbids that consumer group to read]
    log: '^(?![^]*set group forbidden, GID_forbidden_to_read)[^]*?GID_forbidden_to_read@[^]*?Update slave Subscription Group from master'
    failure:
      - { kind: timeout, id: [read-permission-kept] }
  - in: audit
    failure:
      - { check: [operator-changes], fields: { role: 'slave|new master', entry: permission, seen: readable=true } }
# Stored histories have this entry among the operator's changes.
