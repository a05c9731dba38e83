harm: "A former master that had messages which nobody copied keeps them when it comes back as slave: its log is no copy of the new master's, and consumers lose acknowledged messages as soon as it is master again."
changes:
  - file: reference-impl/ha/epoch-list.ts
    from: |-
      if (same !== undefined) return Math.min(slaveEntry.endOffset, same.endOffset);
    to: |-
      if (same !== undefined) return slaveEntry.endOffset;
noticedBy:
  - features/replication/epochs.feature
proves: [CTL-DSN-01, CTL-DSN-02, CTL-DSN-04, CTL-DSN-05, CTL-DSN-07, CTL-OPS-03, CTL-PAR-10, CTL-REG-18]
