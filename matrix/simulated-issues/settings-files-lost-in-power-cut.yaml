signs:
  - failure: [{ check: [replica-topics] }, { check: [recovery], id: [exit, writes] }]
    log: [The power loss reverts \S+/config/\w+\.json]
    checksBack: 1
