# yaml-language-server: $schema=../../../docs/schemas/topology.schema.json
# A new NameServer with an embedded controller (enableControllerInNamesrv).
namesrvs:
  - { release: new, controller: true }
