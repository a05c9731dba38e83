signs:
  # The broker ends before new messages have overwritten the truncated ones.
  - failure: [{ check: [replica-log], id: [differs, extra] }, { check: [contents] }, { check: [recovery], id: [sync-state-set] }]
    log: ['The log is truncated[^]*last shutdown']
    checksBack: 2
