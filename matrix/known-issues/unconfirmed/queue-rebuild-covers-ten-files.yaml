title: A broker that has lost its queues and its checkpoint rebuilds them only from its last commitLogRecoverMaxNum log files.
affected: 5.5.1
shows:
  - in: search
    failure: [{ check: [replica-queues], id: [gap, behind] }]
    logs: ['Restarts with .*queues missing[^]*?(recover next physics file[^]*?){8}']
    ofDamaged: true
    checksBack: 1
