# Three sites with three replicas, of which two must be in sync. The release advice is measured on this layout.
namesrvs:
  - { release: new, controller: true, host: east-1 }
  - { release: new, controller: true, host: west-1 }
  - { release: new, controller: true, host: north-1 }
brokers:
  - group: broker-a
    release: new
    roles: elected
    replicas: 3
    hosts: [east-2, west-2, north-2]
    config: { allAckInSyncStateSet: true, minInSyncReplicas: 2 }
sites:
  east: [east-1, east-2]
  west: [west-1, west-2]
  north: [north-1, north-2]
