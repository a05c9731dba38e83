# yaml-language-server: $schema=../../docs/schemas/topology.schema.json
# A NameServer, three standalone controllers and three brokers. Tolerates the loss of one controller and one broker.
namesrvs:
  - { release: new }
controllers:
  - {}
  - {}
  - {}
brokers:
  - { group: broker-a, release: new, roles: elected, replicas: 3 }
