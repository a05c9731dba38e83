harm: A controller takes a SyncStateSet in which one member is exchanged for an unchanged one, and refuses it.
changes:
  - file: reference-impl/controller/requests/alter-sync-state-set.ts
    from: wanted.every((id) => set.syncStateSet.includes(id))
    to: wanted.some((id) => set.syncStateSet.includes(id))
noticedBy: [set-requests-at-the-edge]
