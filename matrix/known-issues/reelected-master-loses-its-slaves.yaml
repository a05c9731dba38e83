title: Days after a master is elected twice in a row, its slaves can permanently stop replicating.
harm: stopped
role: broker
hits:
  modes: [controller]
affected: '>=5.1.1 <=5.3.3'
seen: [5.3.3]
fixed: 5.3.4
source:
  - org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService#changeToMasterWhenLastRoleIsMaster (new in 5.1.1; it keeps the connections of the slaves)
  - org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAConnection (since 5.3.4 it checks whether its epoch has ended)
avoid:
  text: Restart the slaves soon after such an election, one at a time. They then replicate in the new epoch.
cause: >-
  Slaves stay connected and keep replicating in the former epoch, so their epoch lists lack the new one. Once the master has deleted the
  log of the former epoch, it cannot build the header for the data that it sends, and logs "Failed to find epochEntry". The slave
  reconnects with a list that has no epoch in common with the master's, and is refused every time.
upstream: 9689
references: [https://github.com/apache/rocketmq/issues/9689, https://github.com/apache/rocketmq/pull/9690]
proof:
  scenario: master-reelected
requirement: CTL-REG-14
shows:
  - scenarios: [master-reelected, epochs-survive-restart]
    steps: [all replicas have the same epochs and the same log]
    log: &kept "Change ha to slave success, master doesn't change"
    failure:
      - { kind: timeout, id: [replica-logs-equal], fields: { epochs: incomplete } }
    sometimes: true
  # A slave kept its connection across an election. With short timeouts, a restart of all servers can elect a master twice.
  - log: *kept
    failure:
      - { kind: timeout, id: [replica-logs-equal], fields: { epochs: incomplete } }
sometimes: true
note: >-
  The public issue is about 5.2.0. The scenario shows the missing epoch. The first affected release, the permanent refusal of the slave
  and the workaround were derived from the source, not observed.
notReproduced: >-
  The slave lacks the new epoch on 5.3.3, but also on 5.4.0, which has the upstream fix. Either the fix is incomplete, or the scenario
  shows another bug.
