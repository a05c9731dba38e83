title: After a clean restart, a master omits its first unconfirmed message from its queue, which loses that message or a later one.
harm: lost
breaks: [CTL-BRK-14, CTL-PAR-10]
role: broker
hits:
  modes: [controller]
  settings:
    allAckInSyncStateSet: true
affected: '>=5.3.2 <=5.5.1'
seen: [5.3.3, 5.5.1]
fixed: null
source:
  - org.apache.rocketmq.store.CommitLog#recoverNormally (dispatches messages since 5.3.2; the comparison is the same in 5.5.1)
  - org.apache.rocketmq.store.ConsumeQueue#putMessagePositionInfo (ignores a message that is older than the queue's last entry)
avoid:
  text: Stop a master only while its slaves are running and in sync, or have left the SyncStateSet. This was derived from the source.
cause: >-
  A master adds only confirmed messages to its consume queues, so it can stop with some that are not in a queue yet. Recovery dispatches
  the messages that start after the end of the last dispatched one, and so skips the message that starts exactly there. If a later message
  belongs to the same queue, that queue then refuses the skipped one.
analysis:
  history:
    - A is master, and its slave B hangs or has stopped first. A stores messages that B does not confirm, and so keeps them out of its queues.
    - A is stopped cleanly, and starts again. Recovery adds all of them to their queues, except the first.
    - If that one is a timer message that became due, it is never delivered.
    - Otherwise its queue is one entry short, so A gives the next acknowledged message a queue offset that is already in the log.
    - B has the complete queue, and ignores that message as a repetition. It is lost when B is elected.
  fixLimits: >-
    It dispatches one more unconfirmed message, which [can come back after a truncation](truncated-queue-entries-come-back.md). Recovery
    should stop at the confirm offset instead, as it does after a crash.
references: [https://github.com/apache/rocketmq/pull/8915, https://github.com/apache/rocketmq/pull/6618]
searched: 2026-12-30
proof:
  scenario: unconfirmed-messages-at-clean-restart
shows:
  - scenarios: [unconfirmed-messages-at-clean-restart]
    steps: [no acknowledged message is lost]
    loses:
      traits: [in-log]
      atMost: 1
      sent: { from: 'logic queue order maybe wrong', to: '$' }
    failure:
      - { kind: violation, check: [no-acknowledged-loss, given-out-stays, one-value-per-place] }
      - { kind: timeout, id: [acknowledged-delivered] }
  # The log line shows recovery padding a new consume queue whose first entry has a queue offset above 0.
  - loses:
      namedBy: 'fill pre blank space .*(?=\n(?:.*\n){0,4}.*recover physics file end)'
    failure:
      - { kind: violation, check: [stored-queues] }
  - in: search
    failure: [{ check: [replica-queues, contents, order-within-queue, one-value-per-place, no-acknowledged-loss, no-skip, timer-delivered, committed-delivered, pop-delivered, retry-delivered] }]
    logs: ['last shutdown normally(?:(?!last shutdown|The log is truncated)[^])*?(\[BUG\]logic queue order maybe wrong|fill pre blank space)']
audit:
  leavesDamage: true
  avoids: [writes-during-shutdown]
note: >-
  The range of releases was derived from the source. The log does not name a lost timer message, so the lab reports that case as unexplained.
  Once on 5.5.1, a slave's recovery after a clean stop under traffic skipped an acknowledged message, which the next failover lost. This is
  probably the same cause, but that is not proven, and the workaround would not have prevented it.
