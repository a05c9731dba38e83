signs:
  # A restart or a second truncation scans the queue's file again. In a busy queue, new entries have usually replaced the old ones by then.
  - failure: [{ check: [replica-queues], id: [gap, extra, differs], fields: { topics: WorkloadQuiet } }, { check: [replica-queues], id: [extra] }]
    log: ['(The log is truncated|The power loss reverts \S+/commitlog/)[^]*(The log is truncated|load consume queue)']
    ofDamaged: true
  - failure: [{ check: [replica-queues, contents, order-within-queue, one-value-per-place, no-acknowledged-loss, no-skip, timer-delivered, committed-delivered, pop-delivered, retry-delivered] }]
    log: ['The log is truncated[^]*?(The log is truncated|load consume queue)[^]*?(Build +consume queue repeatedly|logic queue order maybe wrong)']
  # With the transient store pool, new messages are unreadable in a file that was full before the truncation.
  - failure: [{ check: [contents, replica-queues, order-within-queue, one-value-per-place, no-acknowledged-loss, no-skip, timer-delivered, committed-delivered, pop-delivered, retry-delivered] }]
    log: ['The log is truncated[^]*selectMappedBuffer request pos invalid.*size: 4,']
    settings: { transientStorePoolEnable: 'true' }
