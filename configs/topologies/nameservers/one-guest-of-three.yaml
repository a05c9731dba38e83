# yaml-language-server: $schema=../../../docs/schemas/topology.schema.json
# Three NameServers with embedded controllers, of which one runs the guest.
namesrvs:
  - { release: new, controller: true }
  - { release: new, controller: true }
  - { release: new, controller: true, guest: true }
