# yaml-language-server: $schema=../../../docs/schemas/topology.schema.json
# Two controllers of the target and one of the guest, in one Raft group.
namesrvs:
  - { release: new }
controllers:
  - {}
  - {}
  - { guest: true }
