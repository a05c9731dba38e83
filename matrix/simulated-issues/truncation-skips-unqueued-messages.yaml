signs:
  - failure: [{ check: [replica-queues] }]
    log: [The log is truncated]
    ofDamaged: true
    checksBack: 2
  - failure: [{ check: [replica-queues, order-within-queue, one-value-per-place, no-acknowledged-loss, no-skip, timer-delivered, committed-delivered, pop-delivered, retry-delivered] }]
    log: ['The log is truncated[^]*logic queue order maybe wrong']
