signs:
  - failure: [{ check: [replica-queues, contents, order-within-queue, one-value-per-place, no-acknowledged-loss, no-skip, timer-delivered, committed-delivered, pop-delivered, retry-delivered] }]
    log: ['last shutdown normally(?:(?!last shutdown|The log is truncated)[^])*?(\[BUG\]logic queue order maybe wrong|fill pre blank space)']
