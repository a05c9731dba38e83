# yaml-language-server: $schema=../../../docs/schemas/topology.schema.json
# Brokers in controller mode. Slaves also serve consumers.
brokers:
  - { group: broker-a, release: new, roles: elected, replicas: 2, config: { slaveReadEnable: true } }
