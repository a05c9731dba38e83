title: When a slave hangs, sends can stall for 20 seconds, however short haMaxTimeSlaveNotCatchup is.
harm: late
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
cause: >-
  Once the master has written all its data to the socket, it records the slave as caught up, although the slave has confirmed nothing. So
  the slave leaves the SyncStateSet only when haHousekeepingInterval closes the silent connection.
references: [https://github.com/apache/rocketmq/pull/9897]
proof:
  tag: CTL-PAR-11
  scenario: "sends stall after a slave is paused, haMaxTimeSlaveNotCatchup=<limit>"
shows:
  - requirement: CTL-PAR-11
    scenario: sends stall after a slave is paused
    steps: [sends stall for haMaxTimeSlaveNotCatchup and one check]
    failure:
      - { kind: timeout }
  - requirement: CTL-BRK-11
    scenario: a paused slave leaves the SyncStateSet in time
    steps: [the slave leaves the SyncStateSet after haMaxTimeSlaveNotCatchup]
    failure:
      - { kind: timeout }
  - requirement: CTL-PAR-12
    scenario: a slave is paused for 1.5 s, haMaxTimeSlaveNotCatchup=300
    steps: [the slave left the SyncStateSet]
    failure:
      - { kind: timeout }
    sometimes: true
