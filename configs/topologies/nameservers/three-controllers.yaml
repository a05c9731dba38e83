# Three controllers, which tolerate the loss of one.
namesrvs:
  - { release: new }
controllers:
  - {}
  - {}
  - {}
