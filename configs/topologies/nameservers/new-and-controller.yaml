# yaml-language-server: $schema=../../../docs/schemas/topology.schema.json
# A new NameServer and a standalone controller.
namesrvs:
  - { release: new }
controllers:
  - {}
