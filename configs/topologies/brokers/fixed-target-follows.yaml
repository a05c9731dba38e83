# yaml-language-server: $schema=../../../docs/schemas/topology.schema.json
# Fixed roles. The guest is the master, and the target its slave.
brokers:
  - { group: broker-a, release: new, roles: fixed, replicas: 2, guests: [0] }
