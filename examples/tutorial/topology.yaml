namesrvs:
  - { release: new }
controllers:
  - {}
brokers:
  - group: broker-a
    release: new
    roles: elected
    replicas: 2
    config: { allAckInSyncStateSet: true, flushDiskType: SYNC_FLUSH }
