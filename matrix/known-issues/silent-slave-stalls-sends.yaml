title: When a slave hangs, sends can stall for 20 seconds, however short haMaxTimeSlaveNotCatchup is.
harm: late
breaks: [CTL-BRK-11, CTL-PAR-11, CTL-PAR-12, CTL-DSN-18]
role: broker
hits:
  modes: [controller]
  settings:
    allAckInSyncStateSet: true
affected: '>=5.0.0 <=5.5.1'
seen: [5.3.3, 5.5.0]
fixed: null
source:
  - org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAConnection.AbstractWriteSocketService#transferToSlave (its last branch is the same from 5.0.0 to 5.5.1)
avoid:
  text: Set haHousekeepingInterval on every broker to the longest stall that you accept, but above haSendHeartbeatInterval (5000).
  fromSource: true
cause: >-
  Once the master has written all its data to the socket, it records the slave as caught up, although the slave has confirmed nothing. So
  the slave leaves the SyncStateSet only when haHousekeepingInterval closes the silent connection.
references: [https://github.com/apache/rocketmq/pull/9897]
proof:
  scenario: paused-slave-leaves-set
shows:
  # The master has written to the socket all that the slave lacks, and still counts that slave as in sync.
  - scenarios: [paused-slave-leaves-set]
    settings: {}
    steps: [the slave leaves the SyncStateSet after haMaxTimeSlaveNotCatchup]
    failure:
      - { kind: timeout, fields: { backlog: sent } }
  # lag-limit/new and check-period/new pass on 5.5.1 if the master no longer records a silent slave as caught up.
  - scenarios: [lag-limit, lag-limit-default, slow-slave-with-small-backlog]
    settings: {}
    steps: [the slave leaves the SyncStateSet]
    failure:
      - { kind: timeout, fields: { backlog: sent } }
  - scenarios: [slave-pause-limit/300]
    settings: {}
    steps: [the slave left the SyncStateSet]
    failure:
      - { kind: timeout, fields: { backlog: sent } }
  - scenarios: [all-ack-stall-time]
    steps: [sends stall for haMaxTimeSlaveNotCatchup]
    failure:
      - { kind: timeout, fields: { backlog: sent } }
  - scenarios: [check-period, check-period-default]
    settings: {}
    steps: [two slaves that are paused one after the other leave the SyncStateSet]
    failure:
      - { kind: timeout, fields: { backlog: sent } }
