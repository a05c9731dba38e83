signs:
  - failure: [{ check: [pop-delivered], id: [delivery-truncated] }]
    log: [The log is truncated]
