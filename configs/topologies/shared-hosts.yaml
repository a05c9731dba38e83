# yaml-language-server: $schema=../../docs/schemas/topology.schema.json
# A synchronous pair whose hosts also run two of the three controllers, so that one failure can stop a broker and the leading controller.
namesrvs:
  - { release: new, host: mq-3 }
controllers:
  - { host: mq-1 }
  - { host: mq-2 }
  - { host: mq-3 }
brokers:
  - group: broker-a
    release: new
    roles: elected
    replicas: 2
    hosts: [mq-1, mq-2]
    config: { allAckInSyncStateSet: true, timerEnableRetryUntilSuccess: true }
