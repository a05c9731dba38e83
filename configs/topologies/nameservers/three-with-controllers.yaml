# Three NameServers with embedded controllers.
namesrvs:
  - { release: new, controller: true }
  - { release: new, controller: true }
  - { release: new, controller: true }
