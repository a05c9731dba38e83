signs:
  - failure: [{ check: [no-acknowledged-loss, timer-delivered, committed-delivered] }]
    log: [Begin to change to slave]
    loses:
      inFlightAt: [Begin to change to slave]
      acknowledged: { from: Begin to change to slave, to: 'Begin to change to master|$' }
  # A send that began under the master appends to the log of the slave.
  - failure: [{ check: [replica-log], id: [differs, extra] }]
    log: ['Held at (store-admitted|lock-|append-(message|batch)|advance-|CommitLog\.|TopicQueueLock\.|PutMessage|MessageExtEncoder\.|DefaultMessageStore\.(asyncPut|assign))(?:(?!last shutdown)[^])*?Begin to change to slave']
    checksBack: 1
  # If that slave is elected, its log displaces what the master had at those offsets.
  - failure: [{ check: [recovery, replica-log, contents, replica-queues, order-within-queue, one-value-per-place, no-acknowledged-loss, no-skip, timer-delivered, committed-delivered, pop-delivered, retry-delivered] }]
    log: ['Change ha to slave success(?:(?!Begin to change to master|last shutdown)[^])*?(\[NOTIFYME\]putMessage|CommitLog#putMessage cost)[^]*Begin to change to master', 'Held at ']
    checksBack: 1
    loses: { traits: [edge], atMost: 10 }
