signs:
  - failure: [{ check: [replica-queues], id: [gap, behind] }]
    log: ['Restarts with .*log missing[^]*The commitlog files are deleted']
    ofDamaged: true
