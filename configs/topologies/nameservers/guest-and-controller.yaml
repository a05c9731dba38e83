# yaml-language-server: $schema=../../../docs/schemas/topology.schema.json
# The guest's NameServer and standalone controller.
namesrvs:
  - { release: new, guest: true }
controllers:
  - { guest: true }
