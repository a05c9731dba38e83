harm: Messages that were acknowledged while a member was down are lost when it is elected.
changes:
  - file: reference-impl/ha/sync-state.ts
    from: |-
      all = Math.min(all, this.#replicas.get(brokerId)?.ackOffset ?? -1);
    to: |-
      all = Math.min(all, this.#replicas.get(brokerId)?.ackOffset ?? all);
noticedBy:
  - old-master-truncates
says: acknowledged the first of them
proves: [CTL-DSN-04, CTL-DSN-05]
