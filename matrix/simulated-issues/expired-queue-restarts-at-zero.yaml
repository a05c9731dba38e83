signs:
  - failure: [{ check: [replica-queues], id: [restarted] }]
    log: ['delete file\[REF:0\] \S+/commitlog/']
  - failure: [{ check: [replica-queues], fields: { topics: WorkloadQuiet } }, { check: [order-within-queue, one-value-per-place, no-skip, no-acknowledged-loss] }]
    log: ['Restarts with .*(queues|log) missing', 'delete file\[REF:0\] \S+/commitlog/\d+ OK, W:[1-9]']
    loses: { traits: [in-log], atMost: 10 }
