signs:
  - failure: [{ check: [committed-delivered] }]
    log: ['Check transaction failed, channel is null']
    loses: { namedBy: 'MsgExt:.* has been checked too many times' }
