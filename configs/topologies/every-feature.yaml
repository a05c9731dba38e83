# yaml-language-server: $schema=../../docs/schemas/topology.schema.json
# A pair with SQL92 filters and message recall, both of which RocketMQ disables by default.
# Without allAckInSyncStateSet, `clients --failover` could miss messages that the slave had not copied.
namesrvs:
  - { release: new, controller: true }
brokers:
  - group: broker-a
    release: new
    roles: elected
    replicas: 2
    config: { enablePropertyFilter: true, recallMessageEnable: true, allAckInSyncStateSet: true }
