signs:
  - failure: [{ check: [recovery], id: [sync-state-set] }, { check: [replica-log], id: [behind] }]
    log: ['Begin to change to slave(?:(?!Change ha to master success)[^])*HAService receive new connection']
  # The slave copies a tail that the former master has not truncated yet.
  - failure: [{ check: [replica-log], id: [differs, extra] }]
    log: ['Begin to change to slave(?:(?!Change ha to master success)[^])*Receive slave handshake']
    checksBack: 1
  # The slave is given the former master's address again, and waits for a handshake for as long as that master is silent.
  - failure: [{ check: [rejoin, write-progress] }]
    log: ['update master ha address, OLD: (\S+) NEW: null(?:(?!Receive handshake)[^])*?connect to master \1\n.*change state to HANDSHAKE(?![^]*Receive handshake)']
    checksBack: 1
