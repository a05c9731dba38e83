harm: Old messages stay until the disk is nearly full, whatever fileReservedTime says.
changes:
  - file: reference-impl/store/retention/retention-service.ts
    from: |-
      mayDeleteSegment(first, { ...pass, neededFrom: neededFrom() }, config())
    to: |-
      mayDeleteSegment(first, pass, config())
noticedBy:
  - features/replication/old-messages.feature
proves: [CTL-DSN-20]
