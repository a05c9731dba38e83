# The guest's NameServer, with an embedded controller.
namesrvs:
  - { release: new, controller: true, guest: true }
