signs:
  - failure: [{ check: [recovery], id: [sync-state-set, writes] }, { check: [replica-log, replica-queues] }]
    log: ['no need to truncate files, truncate offset is (\d+), max physical offset is (?!\1\b)']
  - failure: [{ check: [recovery, replica-log, contents, replica-queues, order-within-queue, one-value-per-place, no-acknowledged-loss, no-skip, timer-delivered, committed-delivered, pop-delivered, retry-delivered] }]
    log: ['no need to truncate files, truncate offset is (\d+), max physical offset is (?!\1\b)[^]*Begin to change to master']
    checksBack: 1
    loses: { traits: [edge] }
