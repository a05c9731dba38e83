signs:
  - failure: [{ check: [replica-topics, recovery, no-acknowledged-loss, no-skip, timer-delivered, committed-delivered, pop-delivered, retry-delivered] }]
    log: ['SyncTopicConfig Exception.*\n.*message\.type']
