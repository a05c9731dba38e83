# yaml-language-server: $schema=../../../docs/schemas/topology.schema.json
# Three sites with three replicas, of which two must be in sync. Failovers are measured on this layout.
# One controller suffices, because only the master and its site fail. Use three in production.
namesrvs:
  - { release: new, host: east-1 }
  - { release: new, controller: true, host: north-1 }
brokers:
  - group: broker-a
    release: new
    roles: elected
    replicas: 3
    hosts: [east-2, west-1, north-2]
    config: { allAckInSyncStateSet: true, minInSyncReplicas: 2 }
sites:
  east: [east-1, east-2]
  west: [west-1]
  north: [north-1, north-2]
