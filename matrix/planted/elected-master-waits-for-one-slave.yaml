harm: With inSyncReplicas=3, an elected master acknowledges a message that only two replicas have.
changes:
  - file: reference-impl/broker/role/controlled.ts
    from: |-
      this.ha.offsetAckedBy(inSyncReplicas - 1)
    to: |-
      this.ha.offsetAckedBy(1)
noticedBy:
  - in-sync-replicas-three
