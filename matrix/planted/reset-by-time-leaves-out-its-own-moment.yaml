harm: An operator who sets a group back to the time of a message does not get that message again, nor others of the same millisecond.
changes:
  - file: reference-impl/store/reads/queries.ts
    from: |-
      const isBefore = boundary === 'UPPER' ? timestamp <= timestampMs : timestamp < timestampMs;
    to: |-
      const isBefore = timestamp <= timestampMs;
noticedBy:
  - features/replication/copied-tables.feature
