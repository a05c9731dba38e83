title: A slave that was offline or hung for a long time never gets back in sync, because its master has deleted messages that it still needs.
harm: stopped
role: broker
hits:
  modes: [controller, fixed-roles]
affected: '>=4.0.0 <=5.5.1'
seen: [5.3.3, 5.5.0]
fixed: null
source:
  - org.apache.rocketmq.store.MappedFileQueue#deleteExpiredFileByTime (checks only the age of files, never the slaves, from 4.0.0 to 5.5.1)
  - org.apache.rocketmq.store.ha.HAConnection (4.x), DefaultHAConnection and AutoSwitchHAConnection (5.x) send heartbeats only when the requested offset was deleted
avoid:
  text: Keep fileReservedTime (72 hours by default) longer than any slave outage, and keep disk usage below diskMaxUsedSpaceRatio.
  procedures:
    resync-replica: For a slave that was offline for longer
  fromSource: true
cause: >-
  The master deletes old commit log files without checking its slaves. A slave that requests a deleted offset receives neither data nor
  an error, so it stays connected and replicates nothing.
upstream: 3388
references: [https://github.com/apache/rocketmq/issues/3388]
proof:
  scenario: old-messages-deleted
shows:
  - scenarios: [old-messages-deleted]
    steps: [the slave has caught up]
    failure:
      - { kind: timeout, id: [replica-logs-equal], fields: { logs: disjoint } }
note: Observed in controller mode. For fixed roles, it was found in the source, and the public issue reports it for 4.3.2 and 4.4.0.
