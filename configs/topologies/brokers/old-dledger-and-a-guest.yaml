# yaml-language-server: $schema=../../../docs/schemas/topology.schema.json
# Three brokers in DLedger mode. The last one runs the guest, which must be an old release.
brokers:
  - { group: broker-a, release: old, roles: dledger, replicas: 3, guests: [2] }
