# yaml-language-server: $schema=../../../docs/schemas/topology.schema.json
# A single broker, without controller mode.
brokers:
  - { group: broker-a, release: new, roles: fixed, replicas: 1 }
