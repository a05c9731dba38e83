# yaml-language-server: $schema=../../../docs/schemas/topology.schema.json
# Three old brokers in DLedger mode (enableDLegerCommitLog).
brokers:
  - { group: broker-a, release: old, roles: dledger, replicas: 3 }
