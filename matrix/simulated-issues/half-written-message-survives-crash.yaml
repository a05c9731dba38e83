signs:
  - failure: [{ check: [replica-log], id: [differs] }, { check: [contents] }]
    log: [The log ends within a message]
    checksBack: 1
  # As master, that replica cannot deliver the message, and a timer message blocks all later ones.
  - failure: [{ check: [replica-queues, order-within-queue, one-value-per-place, no-acknowledged-loss, no-skip, timer-delivered, committed-delivered, pop-delivered, retry-delivered] }]
    log: ['The log ends within a message[^]*Begin to change to master']
