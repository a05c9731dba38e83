# yaml-language-server: $schema=../../docs/schemas/topology.schema.json
# A NameServer with an embedded controller, and two brokers in controller mode.
namesrvs:
  - { release: new, controller: true }
brokers:
  - { group: broker-a, release: new, roles: elected, replicas: 2 }
