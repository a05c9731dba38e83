signs:
  - failure: [{ check: [recovery], id: [sync-state-set] }, { check: [replica-log], id: [behind] }]
    log: ['Begin to change to slave(?:(?!Change ha to master success)[^])*HAService receive new connection']
  # The slave copies a tail that the former master has not truncated yet.
  - failure: [{ check: [replica-log], id: [differs, extra] }]
    log: ['Begin to change to slave(?:(?!Change ha to master success)[^])*Receive slave handshake']
    checksBack: 1
