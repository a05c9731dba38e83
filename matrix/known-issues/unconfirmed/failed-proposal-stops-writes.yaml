title: If a request to add a slave to the SyncStateSet fails and that slave dies, sends time out until it returns.
affected: 5.5.1
shows:
  - in: search
    failure: [{ check: [recovery], id: [writes] }]
    logs: ['Error happen when change SyncStateSet.* oldSyncStateSet:\[\d+\], newSyncStateSet:\[\d+, \d+\](?![^]*(SyncStateSet changed from|Receive slave handshake))']
    checksBack: 1
