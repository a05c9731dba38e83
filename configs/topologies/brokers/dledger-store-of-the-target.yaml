# yaml-language-server: $schema=../../../docs/schemas/topology.schema.json
# Two single-broker DLedger groups. The first runs the target, and the second is started on the first one's store.
brokers:
  - { group: broker-a, release: old, roles: dledger, replicas: 1 }
  - { group: broker-b, release: old, roles: dledger, replicas: 1, guests: [0] }
