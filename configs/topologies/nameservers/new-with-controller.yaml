# A new NameServer with an embedded controller (enableControllerInNamesrv).
namesrvs:
  - { release: new, controller: true }
