harm: The SyncStateSet keeps the lost master after an election. The next election can choose it, without the messages that came meanwhile.
changes:
  - file: reference-impl/controller/state/replicas.ts
    from: |-
      syncStateSet: [event.newMasterBrokerId],
    to: |-
      syncStateSet: state.syncStateSet,
noticedBy:
  - master-replaced/killed
