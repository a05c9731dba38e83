title: A slave that truncates its log keeps the epochs of the deleted part, and cannot record its master's epoch.
harm: late
breaks: [CTL-DSN-04, CTL-DSN-05]
role: broker
hits:
  modes: [controller]
affected: '>=5.4.0 <=5.5.1'
seen: [5.5.0, 5.5.1]
fixed: null
source:
  - org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAClient#doTruncate (read in 5.5.1)
avoid: null
cause: >-
  The slave removes epochs only if its log is longer than the truncation point, and it reads that length after the truncation. The
  master's next epoch starts before the last one that was kept, so the slave's list rejects it. If that slave is elected, the other replica
  finds no later common epoch, truncates messages that both have, and copies them again.
introducedBy: 9942
references: [https://github.com/apache/rocketmq/pull/9942]
searched: 2027-01-05
proof:
  scenario: truncate-into-common-epoch
sometimes: true
shows:
  # In the idle failover that also logs this line, both epochs start at the same offset.
  - scenarios: [truncate-into-common-epoch, truncate-overlapping-epochs, both-replicas-lose-power]
    steps: [all replicas have the same epochs and the same log]
    log: 'startOffset=(\d+), \S+ is not bigger than lastEntry EpochEntry\{epoch=\d+, startOffset=(?!\1,)\d+,'
    failure:
      - { kind: timeout, id: [replica-logs-equal] }
    sometimes: true
