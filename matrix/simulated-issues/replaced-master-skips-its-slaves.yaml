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
