title: With ASYNC_FLUSH, a master that loses power just after its election can lose messages that its predecessor acknowledged.
affected: 5.5.1
shows:
  # No slave has joined before the power loss.
  - in: search
    failure: [{ check: [no-acknowledged-loss, timer-delivered, committed-delivered] }]
    logs: ['Change ha to master success(?:(?!has caught up|Begin to change)[^])*?The power loss reverts \S+/commitlog/(?:(?!Receive handshake)[^])*?Begin to change to master']
    serverSettings: { flushDiskType: null }
    checksBack: 1
    loses: { traits: [tail, former-master] }
