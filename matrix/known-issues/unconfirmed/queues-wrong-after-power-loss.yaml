title: A power loss can leave queues that recovery does not repair, if an earlier truncation or crash has left the checkpoint ahead of them.
affected: '>=5.3.3 <=5.5.1'
shows:
  - in: search
    failure: [{ check: [replica-queues, order-within-queue, one-value-per-place, no-acknowledged-loss, no-skip, timer-delivered, committed-delivered, pop-delivered, retry-delivered] }]
    logs: ['(The log is truncated|The power loss reverts|Restarts with|last shutdown abnormally)[^]*Fault: power-loss[^]*The power loss reverts \S+/(consumequeue|commitlog)/']
