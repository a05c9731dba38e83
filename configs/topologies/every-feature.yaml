# A pair with SQL92 filters and message recall, both of which RocketMQ disables by default.
namesrvs:
  - { release: new, controller: true }
brokers:
  - group: broker-a
    release: new
    roles: elected
    replicas: 2
    config: { enablePropertyFilter: true, recallMessageEnable: true }
