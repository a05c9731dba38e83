signs:
  - failure: [{ check: [no-skip, retry-delivered, pop-delivered] }]
    log: [The log is truncated]
    settings: { allAckInSyncStateSet: null }
    loses: { traits: [in-log], atMost: 200 }
