signs:
  - failure: [{ check: [recovery], id: [sync-state-set] }, { check: [replica-log], id: [behind] }]
    log: ['Failed to find a consistent point between masterEpoch:.*\{epoch=(\d+), startOffset=(\d+),.* slaveEpoch:.*\{epoch=\1, startOffset=(?!\2,)']
  # With an earlier epoch in common, the slave truncates the whole resumed one while it can be elected, or keeps what the master has lost.
  - failure: [{ check: [replica-log, replica-queues, contents, order-within-queue, one-value-per-place, no-acknowledged-loss, no-skip, timer-delivered, committed-delivered, pop-delivered, retry-delivered] }]
    log: ['master epoch entries is .*\{epoch=(\d+), startOffset=(\d+),.*\n.*local epoch entries is .*\{epoch=\1, startOffset=(?!\2,)']
    checksBack: 2
    loses: { traits: [edge] }
