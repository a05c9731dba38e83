harm: All consumer groups begin anew after an upgrade.
changes:
  - file: reference-impl/broker/offsets/offset-table.ts
    from: |-
      this.merge(stored.offsetTable, stored.lmqOffsetTable);
    to: |-
      if (release === 'new' && readDataVersion(stored.dataVersion, 'new') === null) return; this.merge(stored.offsetTable, stored.lmqOffsetTable);
noticedBy:
  - upgrade-two-groups
says: offset of the consumer group
proves: [CTL-UPG-03, CTL-UPG-08]
