signs:
  - failure: [{ check: [recovery, replica-log, contents, replica-queues, order-within-queue, one-value-per-place, no-acknowledged-loss, no-skip, timer-delivered, committed-delivered, pop-delivered, retry-delivered] }]
    log: ['The power loss reverts (controller|namesrv)\S+/(data|index)/']
    checksBack: 1
    loses: { traits: [tail] }
