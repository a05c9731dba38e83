title: After a clean restart, the first message that the master's slaves had not confirmed can be missing from its queue, so it is never delivered.
harm: lost
role: broker
hits:
  modes: [controller]
  settings:
    allAckInSyncStateSet: true
affected: '>=5.3.2 <=5.5.1'
seen: [5.3.3]
fixed: null
source:
  - org.apache.rocketmq.store.CommitLog#recoverNormally (dispatches messages since 5.3.2; the comparison is the same in 5.5.1)
  - org.apache.rocketmq.store.ConsumeQueue#putMessagePositionInfo (ignores a message that is older than the queue's last entry)
avoid: null
cause: >-
  A master adds only confirmed messages to its consume queues, so it can stop with some that are not in a queue yet. Recovery dispatches
  the messages that start after the end of the last dispatched one, and so skips the message that starts exactly there. If a later message
  belongs to the same queue, that queue then refuses the skipped one.
references: [https://github.com/apache/rocketmq/pull/8915]
shows:
  # The log line shows recovery padding a new consume queue whose first entry has a queue offset above 0.
  - loses:
      namedBy: 'fill pre blank space .*(?=\n(?:.*\n){0,4}.*recover physics file end)'
    failure:
      - { kind: violation, check: [stored-queues] }
audit:
  avoids: [writes-during-shutdown]
note: >-
  Observed once, when the master and its slave were stopped together, and timer messages fell due during the master's shutdown. The range
  of releases was derived from the source. The signature covers only a queue that was empty before.
