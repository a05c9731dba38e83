# yaml-language-server: $schema=../../../docs/schemas/topology.schema.json
# A master and two slaves with fixed roles.
brokers:
  - { group: broker-a, release: new, roles: fixed, replicas: 3 }
