title: Slaves delete and recreate all topics every few seconds, so a pair can lose topics for good if both brokers crash.
harm: lost
breaks: [CTL-REG-28]
role: broker
hits:
  modes: [controller, fixed-roles, dledger]
affected: '>=5.3.2 <=5.4.0'
seen: [5.3.3]
fixed: 5.5.0
source:
  - org.apache.rocketmq.broker.slave.SlaveSynchronize#syncTopicConfig and syncSubscriptionGroupConfig (from 5.3.2 on they delete every entry; 5.5.0 deletes only what the master lacks)
avoid:
  text: Check that you have a backup of store/config. After both brokers have crashed, start the last master first.
cause: >-
  The call that deletes an entry is outside the condition that selects entries the master no longer has, and each deletion rewrites the
  whole file. The slave then increments its own version of the table. That version differs from the master's again, so the next copy
  repeats the process.
upstream: 9984
references: [https://github.com/apache/rocketmq/issues/9984, https://github.com/apache/rocketmq/issues/9777, https://github.com/apache/rocketmq/pull/9778]
proof:
  scenario: slaves-keep-topics
  on: 5.3.3
requirement: CTL-REG-02
shows:
  # Nobody deletes these topics on the master.
  - scenarios: [slaves-keep-topics]
    steps: [no replica dropped a topic or consumer group]
    log: &deleted 'delete topic config OK.*topicName=Copied-'
    failure:
      - { kind: assertion, id: [tables-kept] }
    sometimes: true
  - scenarios: [slave-topics-during-copy]
    steps: [the slave keeps these topics and consumer groups]
    log: *deleted
    failure:
      - { kind: assertion, id: [tables-kept] }
  - scenarios: [topics-after-crash-during-copy]
    steps: [the master has these topics and consumer groups]
    log: *deleted
    failure:
      - { kind: assertion, id: [tables-complete] }
  - in: audit
    log: 'delete subscription group OK.*GID_switchlab_changed'
    failure:
      - { check: [operator-changes], fields: { role: master, entry: permission, seen: readable=true } }
note: >-
  The affected range was determined from the source. During the copy, a slave reports that topics do not exist. A slave that is killed at
  that moment has topics missing from its file until it has copied them again. If it becomes master first, the other replica copies its
  incomplete table: with default settings, a pair of 5.3.3 lost 654 of 2,000 plain topics that way. Up to 5.3.1 a slave empties its table of groups too, but
  only in memory and only after a change on the master. When it deletes a group, a slave also deletes the read prohibitions that it had
  received as master; that was observed.
# Stored histories have this entry among the operator's changes.
