# yaml-language-server: $schema=../../../docs/schemas/topology.schema.json
# Two sites. East has two of the three controllers, so no election is possible without it.
namesrvs:
  - { release: new, controller: true, host: east-1 }
  - { release: new, controller: true, host: west-1 }
controllers:
  - { host: east-2 }
brokers:
  - { group: broker-a, release: new, roles: elected, replicas: 2, hosts: [east-2, west-2] }
sites:
  east: [east-1, east-2]
  west: [west-1, west-2]
