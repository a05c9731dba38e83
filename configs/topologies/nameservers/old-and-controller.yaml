# yaml-language-server: $schema=../../../docs/schemas/topology.schema.json
# An old NameServer and a standalone controller.
namesrvs:
  - { release: old }
controllers:
  - {}
