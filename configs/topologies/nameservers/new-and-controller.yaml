# A new NameServer and a standalone controller.
namesrvs:
  - { release: new }
controllers:
  - {}
