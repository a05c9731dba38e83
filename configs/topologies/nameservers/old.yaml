# yaml-language-server: $schema=../../../docs/schemas/topology.schema.json
# An old NameServer, and no controller.
namesrvs:
  - { release: old }
