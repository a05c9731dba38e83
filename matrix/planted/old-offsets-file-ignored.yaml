harm: All consumer groups begin anew after an upgrade.
changes:
  - file: reference-impl/broker/offsets/offset-table.ts
    from: |-
      const resets = offsetsByKey(stored.pendingResets, null);
    to: |-
      if (this.#release === 'new' && readDataVersion(stored.dataVersion, 'new') === null) return;
          const resets = offsetsByKey(stored.pendingResets, null);
noticedBy:
  - upgrade-two-groups
says: offset of the consumer group
proves: [CTL-UPG-03, CTL-UPG-08]
