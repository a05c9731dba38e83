harm: With inSyncReplicas=3, a SYNC_MASTER acknowledges a message that only two replicas have.
changes:
  - file: reference-impl/broker/role/configured.ts
    from: |-
      this.ha.offsetAckedBy(needed - 1)
    to: |-
      this.ha.offsetAckedBy(1)
noticedBy:
  - fixed-in-sync-of-three/3
