signs:
  # A slave, or a master that has just been one, loses the end of its log, and leads without copying it again.
  - failure: [{ check: [one-value-per-place, no-acknowledged-loss, no-skip, timer-delivered, committed-delivered, pop-delivered, retry-delivered] }]
    log: ['(Receive handshake|Slave report current offset)[^]*The power loss reverts \S+/commitlog/(?:(?!The check has passed)[^])*?Begin to change to master']
    checksBack: 3
    loses: { traits: [tail, former-master] }
