signs:
  - failure: [{ check: [timer-delivered], id: [delivery-truncated] }]
    log: [The log is truncated]
