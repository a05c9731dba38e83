# Three NameServers with embedded controllers, and a fourth without.
namesrvs:
  - { release: new, controller: true }
  - { release: new, controller: true }
  - { release: new, controller: true }
  - { release: new }
