# yaml-language-server: $schema=../../../docs/schemas/topology.schema.json
# New NameServers, with and without an embedded controller.
namesrvs:
  - { release: new, controller: true }
  - { release: new }
