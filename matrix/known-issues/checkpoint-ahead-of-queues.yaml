title: After a power loss within a minute of beginning a log file, a broker's queues can lack messages, although it counts as in sync.
harm: lost
breaks: [CTL-BRK-14, CTL-PAR-10]
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
affected: '>=4.0.0 <=5.4.0'
seen: [5.3.3]
fixed: 5.5.0
source:
  - org.apache.rocketmq.store.ConsumeQueue#putMessagePositionInfoWrapper (advances the checkpoint before the queue is flushed)
avoid: null
cause: >-
  The checkpoint can be written with a timestamp later than the last flush of the consume queues. Recovery then begins at a later commit
  log file, and does not rebuild the missing entries.
upstream: 10073
references: [https://github.com/apache/rocketmq/issues/10073]
proof:
  scenario: power-loss-after-new-log-file
shows:
  # The queues are too short, so the messages that the replica copies afterwards are at wrong offsets too.
  - scenarios: [power-loss-after-new-log-file]
    steps: [no acknowledged message is lost]
    loses:
      traits: [in-log, edge, former-master]
      acknowledged: { from: 'Begin to change to master', to: 'Begin to change to slave|$' }
    failure:
      - { kind: violation, check: [no-acknowledged-loss, given-out-stays, one-value-per-place, order-within-queue] }
    sometimes: true
  # The broker's last recovery skipped a log file, and was the first to find a queue too short for the next message.
  - log: 'recover from this mapped file \S+/0*[1-9]\d*\n(?![^]*last shutdown)(?<!logic queue order maybe wrong[^]*)(?:(?!.*recover physics file end).*\n)*?.*logic queue order maybe wrong.* Diff: [1-9]'
    failure:
      - { kind: violation, check: [replica-queues], id: [gap], fields: { after: '(?!.*(queues|log) (missing|older)).*power-loss.*' } }
  - in: search
    failure: [{ check: [replica-queues, order-within-queue, one-value-per-place, no-acknowledged-loss, no-skip, timer-delivered, committed-delivered, pop-delivered, retry-delivered] }]
    logs: [The power loss reverts \S+/consumequeue/]
sometimes: true
note: >-
  One power loss cost 490 messages in a run on 5.3.3 with log files of 1 MiB, all of them at least 16 s old. The faster a broker fills its
  log files, the likelier this is. The broker flushes its queues within a minute, but Linux by default writes them back after about 30 s,
  which shortens the window. The failovers recorded in 2026 ignored that, and overstate the frequency.
audit:
  leavesDamage: true
