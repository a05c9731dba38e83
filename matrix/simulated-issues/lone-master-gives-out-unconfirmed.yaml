signs:
  - failure: [{ check: [no-skip], id: [consumer-ahead] }]
    log: [The log is truncated]
