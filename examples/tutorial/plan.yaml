title: Let brokers queue more sends
steps:
  - for: each group
    steps:
      - forbid writes: replicas
      - wait: caught up
      - for: each slave
        steps: [stop, { set: { sendThreadPoolQueueCapacity: 20000 } }, start]
      - for: each master
        steps: [stop, { set: { sendThreadPoolQueueCapacity: 20000 } }, start]
      - allow writes: replicas
