# The guest's NameServer and standalone controller.
namesrvs:
  - { release: new, guest: true }
controllers:
  - { guest: true }
