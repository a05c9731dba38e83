signs:
  # After a power loss, recovery finds no entry in the last file of a queue.
  - failure: [{ check: [replica-queues, order-within-queue, one-value-per-place, no-acknowledged-loss, no-skip, timer-delivered, committed-delivered, pop-delivered, retry-delivered] }]
    log: ['The power loss reverts (\S+/consumequeue/Workload\w+/\d+/0*(\d+))\n[^]*?recover current consume queue over \1 \2\n']
  - failure: [{ check: [replica-queues, order-within-queue, one-value-per-place, no-acknowledged-loss, no-skip, timer-delivered, committed-delivered, pop-delivered, retry-delivered] }]
    log: ['recover current consume queue over \S+/([^/\s]+)/(\d+)/0*(\d+) \3\n[^]*Build +consume queue repeatedly.* Topic: \1 QID: \2 ']
