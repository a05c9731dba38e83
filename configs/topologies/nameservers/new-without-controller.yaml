# A new NameServer, and no controller.
namesrvs:
  - { release: new }
