title: A DLedger leader that returns quickly from a power loss can lead again in its old term. Its followers then delete what it has lost.
affected: '>=5.3.3 <=5.5.1'
shows:
  - in: search
    failure: [{ check: [recovery, replica-log, contents, replica-queues, order-within-queue, one-value-per-place, no-acknowledged-loss, no-skip, timer-delivered, committed-delivered, pop-delivered, retry-delivered] }]
    logs: ['role change term=(\d+) role=LEADER[^]*The power loss reverts \S+/dledger-n\d/(data|index)/[^]*role change term=\1 role=LEADER']
    loses: { atMost: 200 }
