title: After a master has restarted within its epoch, a slave can be unable to replicate again.
harm: stopped
breaks: [CTL-DSN-04]
role: broker
hits:
  modes: [controller]
affected: '>=5.0.0 <=5.5.1'
seen: [5.5.0]
fixed: null
source:
  - org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService#changeToMaster (read in 5.0.0, 5.3.3 and 5.5.1)
avoid: null
ownServer: >-
  Lets a slave without a common epoch truncate to the start of both logs, if that is the same (reference-impl/ha/epoch-list.ts).
cause: >-
  A master that restarts before the controllers replace it becomes master again with the same epoch. It removes that epoch from its list and
  appends it again, starting at the current end of its log. Even if their logs are equal, a slave that has no earlier epoch in
  common with the master logs "Failed to find a consistent point" and stays out of the SyncStateSet.
analysis:
  history:
    - A is master in epoch 1, which began at offset 0. Its log ends at 100.
    - A restarts before the controllers replace it, and records epoch 1 again, now beginning at 100.
    - B finds no epoch with the same number and start in both lists, and never replicates again.
  fixLimits: >-
    **By the source, it can turn a refusal into a silent divergence.** If a master loses the end of its log, writes new messages, and
    restarts again before its slave returns, their epochs match although their bytes differ.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/store/src/main/java/org/apache/rocketmq/store/ha/autoswitch/AutoSwitchHAService.java]
searched: 2026-12-30
proof:
  scenario: slave-behind-resumed-master
shows:
  - scenarios: [killed-twice-without-slave]
    steps: [the cluster recovers once all faults are cleared]
    log: &refused 'Failed to find a consistent point between masterEpoch:\[EpochEntry\{epoch=1, startOffset=[1-9]'
    failure:
      - { kind: timeout, fields: { lacks: sync-state-set } }
    sometimes: true
  - log: *refused
    failure:
      - { kind: timeout, fields: { lacks: sync-state-set } }
      - { kind: timeout, id: [replica-logs-equal] }
  # The slave refuses the master's epoch, because it still has that epoch with its true start.
  - log: 'EpochEntry\{epoch=(\d+), startOffset=(\d+), \S+ is not bigger than lastEntry EpochEntry\{epoch=\1, startOffset=(?!\2,)'
    failure:
      - { kind: timeout, id: [replica-logs-equal] }
  - in: search
    failure: [{ check: [recovery], id: [sync-state-set] }, { check: [replica-log], id: [behind] }]
    logs: ['Failed to find a consistent point between masterEpoch:.*\{epoch=(\d+), startOffset=(\d+),.* slaveEpoch:.*\{epoch=\1, startOffset=(?!\2,)']
  # With an earlier epoch in common, the slave truncates the whole resumed one while it can be elected, or keeps what the master has lost.
  - in: search
    failure: [{ check: [replica-log, replica-queues, contents, order-within-queue, one-value-per-place, no-acknowledged-loss, no-skip, timer-delivered, committed-delivered, pop-delivered, retry-delivered] }]
    logs: ['master epoch entries is .*\{epoch=(\d+), startOffset=(\d+),.*\n.*local epoch entries is .*\{epoch=\1, startOffset=(?!\2,)']
    checksBack: 2
    loses: { traits: [edge] }
note: >-
  Observed in the first epoch of a group, also after a clean restart of all servers. The slave had not rejoined after 60 s. In a later
  epoch, the slave truncates the whole epoch and copies it again, and on 5.5.1 its epoch list then differs from the master's.
