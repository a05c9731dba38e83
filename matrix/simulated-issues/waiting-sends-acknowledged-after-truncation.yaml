signs:
  - failure: [{ check: [no-acknowledged-loss, timer-delivered, committed-delivered] }]
    log: [The log is truncated]
    loses: { inFlightAt: [Begin to change to slave, Begin to change to master] }
