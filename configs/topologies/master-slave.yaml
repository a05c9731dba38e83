# yaml-language-server: $schema=../../docs/schemas/topology.schema.json
# Without controller mode: an old NameServer, and a master and a slave with fixed roles.
namesrvs:
  - { release: old }
brokers:
  - { group: broker-a, release: old, roles: fixed, replicas: 2 }
