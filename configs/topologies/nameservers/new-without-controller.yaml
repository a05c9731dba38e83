# yaml-language-server: $schema=../../../docs/schemas/topology.schema.json
# A new NameServer, and no controller.
namesrvs:
  - { release: new }
