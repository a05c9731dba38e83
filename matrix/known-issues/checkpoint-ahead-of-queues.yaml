title: After a power loss, messages in the commit log can be missing from their consume queues.
harm: lost
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
affected: '>=4.0.0 <=5.4.0'
seen: []
fixed: 5.5.0
source:
  - org.apache.rocketmq.store.ConsumeQueue#putMessagePositionInfoWrapper (advances the checkpoint before the queue is flushed)
avoid: null
cause: >-
  The checkpoint can be written with a timestamp later than the last flush of the consume queues. Recovery then begins at a later commit
  log file, and does not rebuild the missing entries.
upstream: 10073
references: [https://github.com/apache/rocketmq/issues/10073]
note: The fix is known only from the release notes.
