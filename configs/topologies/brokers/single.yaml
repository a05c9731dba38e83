# A single broker, without controller mode.
brokers:
  - { group: broker-a, release: new, roles: fixed, replicas: 1 }
