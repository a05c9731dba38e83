harm: A replica that was master in several epochs which nobody copied truncates only the last of them, and keeps messages that its master does not have.
changes:
  - file: reference-impl/ha/epoch-list.ts
    from: |-
      if (same !== undefined) return Math.min(slaveEntry.endOffset, same.endOffset);
    to: |-
      if (same !== undefined)
            return slaveEntry.epoch === slave.epochs.at(-1)!.epoch ? Math.min(slaveEntry.endOffset, same.endOffset) : slaveEntry.endOffset;
noticedBy:
  - truncate-into-common-epoch
proves: [CTL-DSN-04]
says: broker-a-0
