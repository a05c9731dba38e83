# Three sites with a pair of replicas. The release advice is measured on this layout.
namesrvs:
  - { release: new, controller: true, host: east-1 }
  - { release: new, controller: true, host: west-1 }
  - { release: new, controller: true, host: north-1 }
brokers:
  - group: broker-a
    release: new
    roles: elected
    replicas: 2
    hosts: [east-2, west-2]
    config: { allAckInSyncStateSet: true }
sites:
  east: [east-1, east-2]
  west: [west-1, west-2]
  north: [north-1]
