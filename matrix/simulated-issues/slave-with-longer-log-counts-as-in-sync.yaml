signs:
  - failure: [{ check: [recovery, replica-log, contents, replica-queues, order-within-queue, one-value-per-place, no-acknowledged-loss, no-skip, timer-delivered, committed-delivered, pop-delivered, retry-delivered] }]
    log: [The power loss reverts \S+/commitlog/]
    settings: { brokerId: '0' }
    checksBack: 1
