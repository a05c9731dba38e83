signs:
  - failure: [{ check: [replica-log], id: [differs] }, { check: [recovery], id: [sync-state-set] }]
    log: ['The log is truncated[^]*Restarts with its log older']
