# An old and a new NameServer, and a controller. Every broker registers with both.
namesrvs:
  - { release: old }
  - { release: new }
controllers:
  - {}
