# yaml-language-server: $schema=../../../docs/schemas/topology.schema.json
# The controllers use jRaft instead of DLedger.
namesrvs:
  - { release: new }
controllers:
  - { config: &jraft { controllerType: jRaft, jRaftElectionTimeoutMs: 3000 } }
  - { config: *jraft }
  - { config: *jraft }
