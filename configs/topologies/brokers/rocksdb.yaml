# yaml-language-server: $schema=../../../docs/schemas/topology.schema.json
# Controller mode. Topics, groups, offsets and consume queues are kept in RocksDB.
brokers:
  - { group: broker-a, release: new, roles: elected, replicas: 2, config: { slaveReadEnable: true, storeType: defaultRocksDB } }
