# yaml-language-server: $schema=../../../docs/schemas/topology.schema.json
# Fixed roles. The target is the master, and the guest its slave.
brokers:
  - { group: broker-a, release: new, roles: fixed, replicas: 2, guests: [1] }
