title: A committed transaction is discarded if its master refuses the commit at 15 checks in a row, as when too few replicas are in sync.
affected: '>=5.3.3 <=5.5.1'
signs:
  - failure: [{ check: [committed-delivered] }]
    log: ['SyncStateSet changed from .* to \[\d+\]']
    settings: { minInSyncReplicas: '2' }
    loses: { namedBy: 'MsgExt:.* has been checked too many times' }
  # Each check writes the half message again, and the commit arrives before that copy has left the pool.
  - failure: [{ check: [committed-delivered] }]
    log: ['EndTransactionThread\S+ - selectMappedBuffer request pos invalid']
    settings: { transientStorePoolEnable: 'true' }
    loses: { namedBy: 'MsgExt:.* has been checked too many times' }
