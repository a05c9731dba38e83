title: A master that dispatches later than its slave corrects the offset of that slave's consumer, which then drops its unprocessed messages.
affected: 5.5.1
signs:
  - failure: [{ check: [no-skip, retry-delivered] }]
    log: ['over flow badly.*\n.*PULL_OFFSET_MOVED:correction']
    settings: { allAckInSyncStateSet: 'true' }
    loses: { traits: [in-log], atMost: 5 }
