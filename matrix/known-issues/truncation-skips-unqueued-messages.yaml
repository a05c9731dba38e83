title: A replaced master that truncates its log leaves out of its queues the messages that it keeps but had not confirmed. If it becomes master again, they are not delivered.
harm: lost
role: broker
hits:
  modes: [controller]
affected: '>=5.0.0 <=5.3.3'
seen: [5.3.3]
fixed: 5.3.4
source:
  - org.apache.rocketmq.store.ConsumeQueue#truncateDirtyLogicFiles (sets the queue's highest log offset to the point of truncation)
  - org.apache.rocketmq.store.ConsumeQueue#putMessagePositionInfo (ignores a message below that offset as a repetition)
  - org.apache.rocketmq.store.queue.ConsumeQueueStore#truncateDirty (from 5.3.4 on, leaves the queues alone if they end before that point)
avoid: null
cause: >-
  A master adds only confirmed messages to its consume queues. If a slave has received messages but its confirmation is lost, and that slave
  is elected, the old master truncates its log behind them. The truncation marks every queue as complete up to that point, so the messages
  before it that were still waiting are never added. They remain in the commit log.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/store/src/main/java/org/apache/rocketmq/store/ConsumeQueue.java]
shows:
  # The log lines show the broker padding a new consume queue after it has ignored the queue's first message.
  - loses:
      namedBy: 'build consume queue repeatedly .*\n.* mkdir OK\n.*fill pre blank space .*'
    failure:
      - { kind: violation, check: [stored-queues] }
  - in: search
    failure: [{ check: [replica-queues] }]
    logs: [The log is truncated]
    ofDamaged: true
    checksBack: 2
  - in: search
    failure: [{ check: [replica-queues, order-within-queue, one-value-per-place, no-acknowledged-loss, no-skip, timer-delivered, committed-delivered, pop-delivered, retry-delivered] }]
    logs: ['The log is truncated[^]*logic queue order maybe wrong']
audit:
  leavesDamage: true
  avoids: [disconnected-master]
note: >-
  Observed once, when the master was disconnected and later elected again. The range of releases was derived from the source.
  The signature covers only a queue that was empty before.
