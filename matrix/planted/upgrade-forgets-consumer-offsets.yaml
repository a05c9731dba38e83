harm: A broker that is upgraded from release 4 forgets how far its consumer groups were.
changes:
  - file: reference-impl/broker/offsets/offset-table.ts
    from: |-
      if (stored === null) return;
    to: |-
      if (stored === null || stored.dataVersion === undefined) return;
noticedBy:
  - upgrade-two-groups
says: offset of the consumer group
