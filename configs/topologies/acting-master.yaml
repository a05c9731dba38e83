# yaml-language-server: $schema=../../docs/schemas/topology.schema.json
# Fixed roles. While the first group has no master, its slave acts as one and forwards due messages to the second group.
namesrvs:
  - { release: new, config: { supportActingMaster: true } }
brokers:
  - group: broker-a
    release: new
    roles: fixed
    replicas: 2
    config: { enableSlaveActingMaster: true, enableRemoteEscape: true }
  - { group: broker-b, release: new, roles: fixed, replicas: 1 }
