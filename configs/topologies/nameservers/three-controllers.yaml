# yaml-language-server: $schema=../../../docs/schemas/topology.schema.json
# Three controllers, which tolerate the loss of one.
namesrvs:
  - { release: new }
controllers:
  - {}
  - {}
  - {}
