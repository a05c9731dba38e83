harm: With minInSyncReplicas=3, a master accepts messages while only two replicas are in sync.
changes:
  - file: reference-impl/broker/role/controlled.ts
    from: |-
      >= this.#dependencies.config().minInSyncReplicas;
    to: |-
      >= Math.min(2, this.#dependencies.config().minInSyncReplicas);
noticedBy:
  - min-in-sync-three
