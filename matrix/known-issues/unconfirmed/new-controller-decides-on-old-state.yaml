title: A new leader of the controllers can hold an election on outdated metadata. The master then ignores the SyncStateSet, whose epoch has gone back.
affected: '>=5.3.3 <=5.5.1'
shows:
  - in: search
    failure: [{ check: [recovery], id: [sync-state-set] }]
    logs: ['NotifyBrokerRoleChangedRequestHeader.*masterEpoch=(\d+), syncStateSetEpoch=(\d+),[^]*?to SYNC_MASTER.*newMasterEpoch:\1, syncStateSetEpoch:(?!\2\n)']
