# yaml-language-server: $schema=../../../docs/schemas/topology.schema.json
# Three NameServers with embedded controllers, of which two run the guest.
namesrvs:
  - { release: new, controller: true }
  - { release: new, controller: true, guest: true }
  - { release: new, controller: true, guest: true }
