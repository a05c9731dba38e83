signs:
  - failure: [{ check: [no-skip], id: [consumer-ahead] }]
    log: [The power loss reverts \S+/commitlog/]
