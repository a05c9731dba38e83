# An old NameServer and a standalone controller.
namesrvs:
  - { release: old }
controllers:
  - {}
