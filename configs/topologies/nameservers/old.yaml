# An old NameServer, and no controller.
namesrvs:
  - { release: old }
