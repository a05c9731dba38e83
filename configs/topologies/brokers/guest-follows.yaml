# yaml-language-server: $schema=../../../docs/schemas/topology.schema.json
# The target starts first and becomes master. The guest is its slave.
brokers:
  - { group: broker-a, release: new, roles: elected, replicas: 2, guests: [1] }
