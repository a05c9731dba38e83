# yaml-language-server: $schema=../../../docs/schemas/topology.schema.json
# Two groups under the same controllers. Steps name the servers of the first.
brokers:
  - { group: broker-a, release: new, roles: elected, replicas: 2, config: { slaveReadEnable: true } }
  - { group: broker-b, release: new, roles: elected, replicas: 2 }
