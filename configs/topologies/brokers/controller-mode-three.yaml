# yaml-language-server: $schema=../../../docs/schemas/topology.schema.json
# Three brokers in controller mode. Slaves also serve consumers.
brokers:
  - { group: broker-a, release: new, roles: elected, replicas: 3, config: { slaveReadEnable: true } }
