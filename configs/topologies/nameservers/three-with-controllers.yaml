# yaml-language-server: $schema=../../../docs/schemas/topology.schema.json
# Three NameServers with embedded controllers.
namesrvs:
  - { release: new, controller: true }
  - { release: new, controller: true }
  - { release: new, controller: true }
