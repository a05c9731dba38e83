title: With SYNC_FLUSH, a master in controller mode can deliver messages that a power loss then removes; consumers then skip the new messages at those offsets.
harm: lost
role: broker
hits:
  modes: [controller]
  settings:
    flushDiskType: SYNC_FLUSH
affected: '>=5.0.0 <=5.5.1'
seen: []
fixed: null
source:
  - org.apache.rocketmq.store.CommitLog#getConfirmOffset (ends at what was flushed only outside controller mode; the same in 5.5.1)
avoid:
  text: After a host crash, compare the groups' offsets with the queues' maximum offsets before producers resume.
cause: >-
  A master that is alone in its SyncStateSet, or has no allAckInSyncStateSet, delivers messages as soon as they are in memory. The fix for
  messages-skipped-after-power-cut changed only the other modes.
references: [https://github.com/apache/rocketmq/issues/8239]
shows:
  - in: search
    failure: [{ check: [no-skip], id: [consumer-ahead] }]
    logs: [The power loss reverts \S+/commitlog/]
