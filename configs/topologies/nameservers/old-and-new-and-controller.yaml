# yaml-language-server: $schema=../../../docs/schemas/topology.schema.json
# An old and a new NameServer, and a controller. Every broker registers with both.
namesrvs:
  - { release: old }
  - { release: new }
controllers:
  - {}
