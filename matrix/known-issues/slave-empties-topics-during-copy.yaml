title: A slave has no topics for a moment each time it copies changed topics, and refuses reads meanwhile.
harm: late
role: broker
hits:
  modes: [controller, fixed-roles, dledger]
affected: '>=4.0.0 <=5.1.0'
seen: [5.1.0]
fixed: 5.1.1
source:
  - org.apache.rocketmq.broker.slave.SlaveSynchronize#syncTopicConfig (clears the table and fills it up to 5.1.0; since 5.1.1 it removes only what the master lacks)
avoid: null
cause: >-
  The slave clears its table of topics and then adds those of the master, without a lock. A request between the two statements finds no
  topic.
upstream: 6424
references: [https://github.com/apache/rocketmq/issues/6424, https://github.com/apache/rocketmq/issues/6426]
proof:
  scenario: slave-topics-during-copy
requirement: CTL-REG-28
# No symptom: the slave clears its table without a log line, and the failure does not record that the table was empty.
note: The first affected release was derived from the source. Consumer groups are copied in the same way up to 5.3.1 (issue 6426); that was found in the source, not observed.
