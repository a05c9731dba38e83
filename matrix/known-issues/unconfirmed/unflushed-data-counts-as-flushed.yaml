title: After a kill or a truncation, a broker takes unflushed data for flushed. A power loss then leaves a gap before its checkpoint.
affected: 5.5.1
shows:
  - in: search
    failure: [{ check: [replica-queues, order-within-queue, one-value-per-place, no-acknowledged-loss, no-skip, timer-delivered, committed-delivered, pop-delivered, retry-delivered] }]
    logs: ['truncate dirty logic files[^]*The power loss reverts \S+/consumequeue/([^/\s]+)/(\d+)/[^]*logic queue order maybe wrong.* Topic: \1 QID: \2 ']
    checksBack: 2
