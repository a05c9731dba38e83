harm: After a crash of the broker, consumer groups are back where they were at its last clean shutdown, and receive everything since then again.
changes:
  - file: reference-impl/broker/running-broker.ts
    from: |-
      () => offsets.persist(),
              firstOffsetFlushMs,
    to: |-
      () => undefined,
              firstOffsetFlushMs,
noticedBy:
  - old-sync-master-loses-slave
