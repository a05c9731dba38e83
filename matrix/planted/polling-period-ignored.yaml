harm: Brokers poll the controllers twice a second, whatever syncBrokerMetadataPeriod says.
changes:
  - file: reference-impl/broker/role/controlled.ts
    from: |-
      () => config().syncBrokerMetadataPeriod,
    to: |-
      () => 500,
noticedBy:
  - notifications-off-slow-polling
proves: [CTL-BRK-08]
