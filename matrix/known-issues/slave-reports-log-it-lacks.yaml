title: A slave of an idle group can count as in sync while its commit log is empty or incomplete, and lose the rest when it is elected.
harm: lost
breaks: [CTL-BRK-14, CTL-PAR-10]
role: broker
hits:
  modes: [controller]
affected: '>=5.0.0 <=5.5.1'
seen: [5.3.3, 5.5.1]
fixed: null
source:
  - org.apache.rocketmq.store.ha.autoswitch.EpochFileCache#setLastEpochEntryEndOffset (the same condition from 5.0.0 to 5.5.1)
  - org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAClient#doTruncate (reports the common point without comparing it with the log)
avoid:
  text: >-
    After a slave has lost its commit log, or has restarted during its first copy, do not rely on the SyncStateSet. Compare
    commitLogMaxOffset in mqadmin brokerStatus with the master's.
cause: >-
  If a slave's last epoch starts beyond the end of its log, that epoch gets no end. The common point with the master is then the end of the
  master's log, which the slave reports as its own. It logs "no need to truncate files" with an offset above its maximum, and the master
  adds it to the SyncStateSet.
analysis:
  history:
    - The group has had a failover, and is idle.
    - A slave returns without its commit log, but with its epoch file.
    - It reports the end of the master's log, and joins the SyncStateSet.
    - It is elected, and has none of the messages.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/store/src/main/java/org/apache/rocketmq/store/ha/autoswitch/EpochFileCache.java]
searched: 2026-12-30
proof:
  scenario: new-log-disk-after-failover
shows:
  # The empty replica has no old message. As master, it writes below its last epoch and its confirm offset, so it records no new
  # epoch, and does not queue the first new messages either.
  - scenarios: [new-log-disk-after-failover]
    steps: [no acknowledged message is lost]
    loses:
      emptiesQueues: true
      acknowledged: { from: 'Begin to change to master', to: 'Begin to change to slave|$' }
    failure:
      - { kind: violation, check: [no-acknowledged-loss, one-master-per-epoch] }
  - log: 'no need to truncate files, truncate offset is (\d+), max physical offset is (?!\1\b)'
    failure:
      - { kind: violation, check: [replica-log], fields: { after: '.*\blog (missing|older).*' } }
  # With an older log, the slave joins and leaves again at every attempt.
  - log: 'no need to truncate files, truncate offset is (\d+), max physical offset is (\d+)[^]{0,20000}?SLAVE: \2 MASTER: \1\b'
    failure:
      - { kind: timeout, fields: { lacks: sync-state-set } }
      - { kind: timeout, id: [replicas-compared] }
  - in: search
    failure: [{ check: [recovery], id: [sync-state-set, writes] }, { check: [replica-log, replica-queues] }]
    logs: ['no need to truncate files, truncate offset is (\d+), max physical offset is (?!\1\b)']
  - in: search
    failure: [{ check: [recovery, replica-log, contents, replica-queues, order-within-queue, one-value-per-place, no-acknowledged-loss, no-skip, timer-delivered, committed-delivered, pop-delivered, retry-delivered] }]
    logs: ['no need to truncate files, truncate offset is (\d+), max physical offset is (?!\1\b)[^]*Begin to change to master']
    checksBack: 1
    loses: { traits: [edge] }
note: >-
  There is a second way in, which has no scenario. The first epoch of an upgraded group starts at the end of its old log, so an empty replica
  that restarts during its first copy is in the same state, and loses messages on 5.3.3.
audit:
  leavesDamage: true
