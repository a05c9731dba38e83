harm: A master that restarts before its slave acknowledges messages alone, while the controllers can still elect that slave.
changes:
  - file: reference-impl/ha/auto-switch.ts
    from: |-
      state = new SyncStateTracker(settings, set, store.safeOffset);
    to: |-
      state = new SyncStateTracker(settings, resumed !== null ? { ...set, members: new Set([selfBrokerId]) } : set, store.safeOffset);
noticedBy:
  - killed-twice-without-slave
proves: [CTL-PAR-10]
says: acknowledged messages
