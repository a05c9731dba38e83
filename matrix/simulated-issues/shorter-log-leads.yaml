signs:
  - failure: [{ check: [no-acknowledged-loss, timer-delivered, committed-delivered] }]
    log: [The log is truncated]
    settings: { flushDiskType: null }
    loses: { traits: [copy-discarded] }
  # A patched broker leads although it could not ask another replica for the end of its log.
  - failure: [{ check: [no-acknowledged-loss, timer-delivered, committed-delivered] }]
    log: ['The power loss reverts \S+/commitlog/(?:(?!Begin to change)[^])*?Cannot restore the end of the log(?:(?!Restored the log|Receive handshake)[^])*?Begin to change to master']
    settings: { flushDiskType: null }
    checksBack: 2
    loses: { traits: [tail, former-master] }
