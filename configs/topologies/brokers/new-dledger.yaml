# yaml-language-server: $schema=../../../docs/schemas/topology.schema.json
# Three new brokers in DLedger mode (enableDLegerCommitLog).
brokers:
  - { group: broker-a, release: new, roles: dledger, replicas: 3 }
