# yaml-language-server: $schema=../../../docs/schemas/topology.schema.json
# Three sites with one host each, which runs a NameServer, its controller and a replica.
namesrvs:
  - { release: new, controller: true, host: east-1 }
  - { release: new, controller: true, host: west-1 }
  - { release: new, controller: true, host: north-1 }
brokers:
  - { group: broker-a, release: new, roles: elected, replicas: 3, hosts: [east-1, west-1, north-1] }
sites:
  east: [east-1]
  west: [west-1]
  north: [north-1]
