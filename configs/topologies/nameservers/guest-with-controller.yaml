# yaml-language-server: $schema=../../../docs/schemas/topology.schema.json
# The guest's NameServer, with an embedded controller.
namesrvs:
  - { release: new, controller: true, guest: true }
