title: With SYNC_FLUSH, consumers can get messages that a crash then removes; they then skip the new messages at those offsets.
harm: lost
role: broker
hits:
  modes: [fixed-roles, single]
  settings:
    flushDiskType: SYNC_FLUSH
affected: '>=4.0.0 <=5.2.0'
seen: []
fixed: 5.3.0
source:
  - org.apache.rocketmq.store.CommitLog#getConfirmOffset (ends at what was flushed since 5.3.0)
  - org.apache.rocketmq.store.DefaultMessageStore.ReputMessageService#doReput
avoid:
  text: After a host crash, compare the groups' offsets with the queues' maximum offsets before producers resume.
cause: >-
  Messages are delivered as soon as they are in memory, before they are flushed and acknowledged. If the host crashes in between, a
  group's offset is ahead of the log, and the next messages get offsets that the group has already consumed.
upstream: 8239
references: [https://github.com/apache/rocketmq/issues/8239]
requirement: CTL-REG-43
proof:
  scenario: power-loss-after-stall
# No symptom: neither the logs nor the failure show whether the lost messages had been flushed when they were delivered.
