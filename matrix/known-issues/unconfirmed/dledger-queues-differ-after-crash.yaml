title: After a restart, a DLedger broker's queues can keep entries of truncated messages, or lack entries of others.
affected: '>=5.3.3 <=5.5.1'
shows:
  - in: search
    failure: [{ check: [replica-queues, order-within-queue, one-value-per-place, no-acknowledged-loss, no-skip, timer-delivered, committed-delivered, pop-delivered, retry-delivered] }]
    logs: ['load consume queue[^]*(\[TRUNCATE\].* != maxPos|Build +consume queue repeatedly|logic queue order maybe wrong)|The power loss reverts \S+/consumequeue/']
    serverSettings: { enableDLegerCommitLog: 'true' }
