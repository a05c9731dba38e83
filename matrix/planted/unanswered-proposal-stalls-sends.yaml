harm: A master acknowledges nothing while a change of the SyncStateSet is unanswered.
changes:
  - file: reference-impl/ha/sync-state.ts
    from: flatMap((set) => [...set])
    to: flatMap(() => -1)
noticedBy: [sends-during-unanswered-proposal]
