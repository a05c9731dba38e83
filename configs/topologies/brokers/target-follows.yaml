# yaml-language-server: $schema=../../../docs/schemas/topology.schema.json
# The guest starts first and becomes master. The target is its slave.
brokers:
  - { group: broker-a, release: new, roles: elected, replicas: 2, guests: [0] }
