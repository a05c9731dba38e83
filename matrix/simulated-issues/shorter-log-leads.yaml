signs:
  - failure: [{ check: [no-acknowledged-loss, timer-delivered, committed-delivered] }]
    log: [The log is truncated]
    settings: { flushDiskType: null }
    loses: { traits: [copy-discarded] }
