title: A master that dispatches later than its slave corrects the offset of that slave's consumer, which then drops its unprocessed messages.
affected: 5.5.1
shows:
  - in: search
    failure: [{ check: [no-skip, retry-delivered] }]
    logs: ['over flow badly.*\n.*PULL_OFFSET_MOVED:correction']
    serverSettings: { allAckInSyncStateSet: 'true' }
    loses: { traits: [in-log], atMost: 5 }
