title: Messages that a former master has truncated reappear after a crash, and can displace acknowledged ones.
harm: lost
breaks: [CTL-DSN-05, CTL-BRK-14, CTL-PAR-10]
role: broker
hits:
  modes: [controller]
affected: '>=5.0.0 <=5.5.1'
seen: [5.3.3, 5.5.0, 5.5.1]
fixed: null
source:
  - org.apache.rocketmq.store.MappedFileQueue#truncateDirtyFiles (moves positions in memory only; the same from 5.0.0 to 5.5.1)
  - org.apache.rocketmq.store.CommitLog#recoverAbnormally (accepts every complete message that it finds)
avoid: null
ownServer: >-
  Zeroes and flushes them (reference-impl/store/commit-log/commit-log.ts).
cause: >-
  Truncation leaves the bytes in the file. If the broker is killed before new messages overwrite them, recovery finds valid messages
  there and adds them to the log again. If the broker has already recorded the new epoch, its epoch list matches the master's, so the
  messages are not truncated a second time.
upstream: 10666
analysis:
  history:
    - A is master, and stores messages that B never receives. A fails, and B is elected and acknowledges others at the same offsets.
    - A returns, truncates its log, and records B's epoch. The truncated bytes stay in the file.
    - A is killed before it copies anything. Recovery finds the old messages, which now count as part of B's epoch.
    - A rejoins the SyncStateSet, and is elected later. It lacks what B acknowledged at those offsets.
  fixLimits: The recorded runs used earlier rules, which wrote the zeros through the mapping instead of the file channel.
references: [https://github.com/apache/rocketmq/issues/10666, https://github.com/apache/rocketmq/pull/10816]
proof:
  scenario: killed-between-truncation-and-copy
  on: 5.3.3
  hiddenBy: [lone-master-acknowledges]
requirement: CTL-REG-18
shows:
  - scenarios: [killed-between-truncation-and-copy]
    steps: [no acknowledged message is lost]
    # The old master's log diverges where epoch 2 begins, so it cannot serve the messages of that epoch.
    loses:
      traits: [edge, former-master]
      acknowledged: { from: 'Begin to change to master.*new Epoch:2\b', to: 'Begin to change to slave|$' }
    failure:
      - { kind: violation, check: [no-acknowledged-loss] }
    sometimes: true
  # The broker ends before new messages have overwritten the truncated ones.
  - in: search
    failure: [{ check: [replica-log], id: [differs, extra] }, { check: [contents] }, { check: [recovery], id: [sync-state-set] }]
    logs: ['The log is truncated[^]*last shutdown']
    checksBack: 2
note: The public issue is about 5.5.0; the first affected release was determined from the source. In 4.x, no slave truncates valid messages.
audit:
  leavesDamage: true
