title: If a log file is deleted within a minute of its last write, a power loss can shift the later entries of its queues.
affected: 5.5.1
shows:
  - in: search
    failure: [{ check: [replica-queues, order-within-queue] }]
    logs: ['StoreScheduledThread\d+ - delete file\S* \S+/commitlog/[^]*The power loss reverts \S+/consumequeue/[^]*main - \[BUG\]logic queue order maybe wrong']
