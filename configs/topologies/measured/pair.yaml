# yaml-language-server: $schema=../../../docs/schemas/topology.schema.json
# Three sites with a pair of replicas. Failovers are measured on this layout.
# One controller suffices, because only the master and its site fail. Use three in production.
namesrvs:
  - { release: new, host: east-1 }
  - { release: new, controller: true, host: north-1 }
brokers:
  - group: broker-a
    release: new
    roles: elected
    replicas: 2
    hosts: [east-2, west-1]
    config: { allAckInSyncStateSet: true }
sites:
  east: [east-1, east-2]
  west: [west-1]
  north: [north-1]
