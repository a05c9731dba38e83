# The settings that real runs have proved: a scenario shows the harm without the setting, and another passes with it.
# A known issue's workaround has its trial in the issue's own file. The format is in tools/model/known-issues/advice-basis.ts.

all-ack:
  settings: { allAckInSyncStateSet: true }
  without: default-settings-loss
  with: all-ack-waits-for-slave

sync-flush:
  settings: { flushDiskType: SYNC_FLUSH }
  without: power-loss-async-flush
  harmStep: its commit log lacks messages that it acknowledged
  # This scenario has no failover. In `power-loss-sync-flush` a lagging slave can be elected, which loses messages even with SYNC_FLUSH.
  with: power-loss-postponed-sync-flush

two-copies:
  settings: { inSyncReplicas: 2 }
  without: fixed-master-loses-slave/sync-master-1
  harmStep: sends end with SEND_OK
  with: fixed-master-loses-slave/sync-master-2

sync-master:
  settings: { brokerRole: SYNC_MASTER }
  without: fixed-master-loses-slave/async-master
  harmStep: sends end with SEND_OK
  with: fixed-master-loses-slave/sync-master-2
