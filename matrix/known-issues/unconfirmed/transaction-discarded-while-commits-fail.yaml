title: A committed transaction is discarded if its master refuses the commit at 15 checks in a row, as when too few replicas are in sync.
affected: '>=5.3.3 <=5.5.1'
shows:
  - in: search
    failure: [{ check: [committed-delivered] }]
    logs: ['SyncStateSet changed from .* to \[\d+\]']
    serverSettings: { minInSyncReplicas: '2' }
    loses: { namedBy: 'MsgExt:.* has been checked too many times' }
  # Each check writes the half message again, and the commit arrives before that copy has left the pool.
  - in: search
    failure: [{ check: [committed-delivered] }]
    logs: ['EndTransactionThread\S+ - selectMappedBuffer request pos invalid']
    serverSettings: { transientStorePoolEnable: 'true' }
    loses: { namedBy: 'MsgExt:.* has been checked too many times' }
