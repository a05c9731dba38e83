harm: 'A slave that hears of the former master first never goes over to the new one: it is in no SyncStateSet, and cannot take over.'
changes:
  - file: reference-impl/broker/role/controlled.ts
    from: if (masterAddress !== this.#masterAddress) return;
    to: if (this.ha.slave.masterHaAddress !== null) return;
noticedBy:
  - slave-returns-during-partition
proves: [CTL-DSN-20]
