signs:
  - failure: [{ check: [pop-delivered] }]
    log: [revive error]
    loses: { namedBy: 'revive error, msg is:.*' }
