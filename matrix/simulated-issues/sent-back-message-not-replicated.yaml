signs:
  - failure: [{ check: [retry-delivered], id: [delivery-truncated] }]
    log: [The log is truncated|The power loss reverts \S+/commitlog/]
