harm: After a failover NameServers list the new master a second time, as a slave. Consumers that shall read from a slave read from it.
changes:
  - file: reference-impl/namesrv/registration.ts
    from: |-
      if (addr === brokerAddr && id !== brokerId) set
    to: |-
      if (addr === brokerAddr && id < brokerId) set
noticedBy:
  - ids-after-failover
proves: [CTL-ID-03]
