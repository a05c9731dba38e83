title: With ASYNC_FLUSH, a slave that has lost power can be elected with a shorter log, and its running former master then truncates acknowledged messages.
affected: 5.5.1
shows:
  - in: search
    failure: [{ check: [no-acknowledged-loss, timer-delivered, committed-delivered] }]
    logs: ['Slave report current offset(?:(?!Begin to change to master)[^])*?The power loss reverts \S+/commitlog/(?:(?!Receive handshake)[^])*?Begin to change to master']
    serverSettings: { flushDiskType: null }
    checksBack: 2
    loses: { traits: [tail, former-master] }
