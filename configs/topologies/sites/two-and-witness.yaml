# yaml-language-server: $schema=../../../docs/schemas/topology.schema.json
# Two sites with a replica each, and a third site that has only a controller.
namesrvs:
  - { release: new, controller: true, host: east-1 }
  - { release: new, controller: true, host: west-1 }
controllers:
  - { host: witness-1 }
brokers:
  - { group: broker-a, release: new, roles: elected, replicas: 2, hosts: [east-2, west-2] }
sites:
  east: [east-1, east-2]
  west: [west-1, west-2]
  witness: [witness-1]
