signs:
  # A new master could not record its epoch, because the last one was empty.
  - failure: [{ check: [replica-log], id: [differs, extra] }]
    log: &unrecorded ['(?<!HAClient) - The appending .*\{epoch=(\d+), startOffset=(\d+), \S+ is not bigger than lastEntry EpochEntry\{epoch=(?!\1,)\d+, startOffset=\2,']
  - failure: [{ check: [recovery, replica-log, contents, replica-queues, order-within-queue, one-value-per-place, no-acknowledged-loss, no-skip, timer-delivered, committed-delivered, pop-delivered, retry-delivered] }]
    log: *unrecorded
    checksBack: 1
    loses: { traits: [tail] }
  - failure: [{ check: [replica-queues, order-within-queue, one-value-per-place, no-acknowledged-loss, no-skip, timer-delivered, committed-delivered, pop-delivered, retry-delivered] }]
    log: *unrecorded
    checksBack: 1
  # As on real processes, that master then reports its predecessor's epoch.
  - failure: [{ check: [one-master-per-epoch] }]
    log: *unrecorded
    checksBack: 1
