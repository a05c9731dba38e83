title: A master whose disk has stalled is not replaced, although it can acknowledge no message.
harm: stopped
role: broker
hits:
  modes: [controller]
  settings:
    flushDiskType: SYNC_FLUSH
affected: '>=5.0.0 <=5.5.1'
seen: []
fixed: null
source:
  - org.apache.rocketmq.controller.impl.heartbeat.DefaultBrokerHeartbeatManager#scanNotActiveBroker
avoid:
  text: Monitor FLUSH_DISK_TIMEOUT, and stop the master or run mqadmin electMaster.
ownServer: >-
  Stops its heartbeats when no flush completes for syncFlushTimeout (reference-impl/broker/role/flush-watch.ts).
cause: >-
  Controllers replace a master only when its heartbeats stop. Heartbeats do not depend on the disk.
upstream: 6468
references: [https://github.com/apache/rocketmq/issues/6468]
requirement: CTL-REG-45
proof:
  scenario: flush-never-completes
shows:
  - scenarios: [flush-never-completes]
    steps: [another replica becomes master]
    failure:
      - kind: timeout
        id: [another-master]
        fields: { recordedMaster: lost master, lostMaster: alive, candidate: in sync, lastSend: '(?!SEND_OK).*' }
