# yaml-language-server: $schema=../../../docs/schemas/topology.schema.json
# An old master and slave with fixed roles (brokerRole, brokerId).
brokers:
  - { group: broker-a, release: old, roles: fixed, replicas: 2 }
