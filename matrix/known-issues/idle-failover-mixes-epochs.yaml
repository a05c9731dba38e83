title: If a new master dies before it has replicated anything and is elected again, its successor's acknowledged messages are lost.
harm: lost
breaks: [CTL-DSN-05, CTL-DSN-04, CTL-DSN-07, CTL-BRK-14, CTL-PAR-10]
role: broker
hits:
  modes: [controller]
affected: '>=5.0.0 <=5.5.1'
seen: [5.3.3, 5.5.0]
fixed: null
source:
  - org.apache.rocketmq.store.ha.autoswitch.EpochFileCache#appendEntry (the same from 5.0.0 to 5.5.1)
  - org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAClient#doTruncate (changed in 5.4.0 by pull request 9942, which did not fix this)
avoid: null
ownServer: >-
  Keeps the newer epoch (reference-impl/ha/epoch-list.ts).
cause: >-
  The epoch list rejects an entry that starts at the same offset as the last one. A new master with no newer messages therefore continues
  in the former master's epoch. If the former master has written unreplicated messages meanwhile, the lists still match. It then
  truncates too little, and is considered in sync although its log contains different messages. The same happens to the slave of a master
  that has lost its whole last epoch in a power loss.
upstream: 9942
analysis:
  history:
    - A becomes master in epoch 2 at offset 100, and replicates no message.
    - B is elected for epoch 3, also at offset 100. Its epoch list rejects that entry, so it writes in epoch 2.
    - If A has stored messages meanwhile, the lists of both still match, and A keeps them in place of those of B.
    - A rejoins the SyncStateSet and is elected. It lacks B's first messages, and truncates the later ones, whose first is incomplete.
  reproduction: |-
    The scenario below shows the wrong epoch lists. `empty-epoch-loss` shows the loss. It holds the master at a
    failpoint, so it does not tell how often that happens.
  fixLimits: >-
    By the source, slaves without the fix refuse the new epoch entries. Mixed groups were not tested.
references: [https://github.com/apache/rocketmq/pull/9942]
proof:
  scenario: two-idle-failovers
requirement: CTL-REG-15
audit:
  leavesDamage: true
shows:
  # Every idle failover logs the rejected epoch, so the line explains a loss only where the former master had unreplicated messages.
  - scenarios: [empty-epoch-loss]
    loses:
      traits: [edge, former-master]
      acknowledged:
        from: 'epoch=(\d+), startOffset=([1-9]\d*), \S+ is not bigger than lastEntry EpochEntry\{epoch=(?!\1,)\d+, startOffset=\2,'
        to: 'Begin to change to slave|$'
    failure:
      - { kind: violation, check: [no-acknowledged-loss, given-out-stays, one-value-per-place] }
  - scenarios: [two-idle-failovers]
    steps: [has an epoch list that ends with the epoch of the master]
    log: &rejected 'epoch=(\d+), startOffset=(\d+), \S+ is not bigger than lastEntry EpochEntry\{epoch=(?!\1,)\d+, startOffset=\2,'
    failure:
      - { kind: violation, check: [one-master-per-epoch] }
      - { kind: timeout }
  - scenarios: [idle-failovers]
    steps: [at most one broker was master in each epoch]
    log: *rejected
    failure:
      - { kind: violation, check: [one-master-per-epoch] }
    sometimes: true
  - log: 'startOffset=(\d+), \S+ is not bigger than lastEntry EpochEntry\{epoch=\d+, startOffset=\1,'
    failure:
      - { kind: violation, check: [one-master-per-epoch] }
  - scenarios: [truncate-into-common-epoch]
    log: 'startOffset=(\d+), \S+ is not bigger than lastEntry EpochEntry\{epoch=\d+, startOffset=\1,'
    failure:
      - { kind: violation, id: [replica-log-bytes] }
      # The same failure in older results.
      - { kind: assertion, id: [replica-log-bytes] }
    sometimes: true
  # The master is elected again with an empty log, and its slave keeps the log that the master has lost.
  - scenarios: [lone-master-loses-power]
    log: 'epoch=(?!1,)\d+, startOffset=0, \S+ is not bigger than lastEntry EpochEntry\{epoch=1, startOffset=0,'
    failure:
      - { kind: violation, check: [acknowledged-in-sync-replicas] }
    sometimes: true
  # A new master could not record its epoch, because the last one was empty.
  - in: search
    failure: [{ check: [replica-log], id: [differs, extra] }]
    logs: &unrecorded ['(?<!HAClient) - The appending .*\{epoch=(\d+), startOffset=(\d+), \S+ is not bigger than lastEntry EpochEntry\{epoch=(?!\1,)\d+, startOffset=\2,']
  - in: search
    failure: [{ check: [recovery, replica-log, contents, replica-queues, order-within-queue, one-value-per-place, no-acknowledged-loss, no-skip, timer-delivered, committed-delivered, pop-delivered, retry-delivered] }]
    logs: *unrecorded
    checksBack: 1
    loses: { traits: [tail] }
  - in: search
    failure: [{ check: [replica-queues, order-within-queue, one-value-per-place, no-acknowledged-loss, no-skip, timer-delivered, committed-delivered, pop-delivered, retry-delivered] }]
    logs: *unrecorded
    checksBack: 1
  # As on real processes, that master then reports its predecessor's epoch.
  - in: search
    failure: [{ check: [one-master-per-epoch] }]
    logs: *unrecorded
    checksBack: 1
