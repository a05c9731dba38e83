title: Let consumers read from slaves
steps:
  - for: each slave
    steps: [stop, { set: { slaveReadEnable: true } }, start]
  - for: each master
    steps: [stop, { set: { slaveReadEnable: true } }, start]
