signs:
  - failure: [{ check: [no-acknowledged-loss] }]
    log: [is larger than a log file]
    loses: { inFlightAt: [is larger than a log file], atMost: 2 }
