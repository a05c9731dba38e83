title: A slave that was behind when its group switched to controller mode never gets in sync, so the group cannot fail over.
harm: stopped
breaks: [CTL-UPG-16]
role: broker
hits:
  modes: [controller]
  during: mode-change
affected: '>=5.0.0 <=5.5.1'
seen: [5.3.3, 5.5.0]
fixed: null
source:
  - org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAConnection.AbstractWriteSocketService#run (looks for an epoch with the requested offset, from 5.0.0 to 5.5.1)
  - org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService#changeToMaster (begins the first epoch at the end of the log)
avoid:
  text: Let all slaves catch up before you stop the group for the upgrade.
  procedures:
    resync-replica: For a slave that was left behind
ownServer: >-
  Lets a slave without a common epoch truncate to the start of both logs, if that is the same. A slave without epochs truncates to the
  master's first epoch (reference-impl/ha/epoch-list.ts).
cause: >-
  The first epoch of an upgraded master begins where its log ended. A slave with a shorter log requests an earlier offset, which belongs
  to no epoch, and the master sends it nothing but heartbeats.
references: [https://github.com/apache/rocketmq/pull/6100]
proof:
  scenario: upgrade-5.1.0-slave-behind
shows:
  - scenarios: [upgrade-5.1.0-slave-behind]
    steps: [every step of the plan succeeds]
    log: &outside Failed to find an epochEntry to match nextTransferFromWhere
    failure:
      - { kind: timeout }
      - { kind: assertion }
    sometimes: true
  # The step that rolls a plan back also reports the plan's failure.
  - scenarios: [rollback-of-plan/master-slave-master-first]
    steps: [the plan is rolled back]
    log: *outside
    failure:
      - { kind: timeout, id: [upgraded-in-sync-state-set] }
    sometimes: true
  - scenarios: [upgrade-master-first]
    steps: [the upgraded slaves join the SyncStateSet]
    log: *outside
    failure:
      - { kind: timeout }
      - { kind: assertion }
    sometimes: true
