title: A broker that has lost its queues and its checkpoint rebuilds them only from its last commitLogRecoverMaxNum log files.
affected: 5.5.1
signs:
  - failure: [{ check: [replica-queues], id: [gap, behind] }]
    log: ['Restarts with .*queues missing[^]*?(recover next physics file[^]*?){8}']
    ofDamaged: true
    checksBack: 1
