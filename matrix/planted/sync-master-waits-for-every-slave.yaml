harm: With inSyncReplicas=2, a SYNC_MASTER waits for every slave that it ever had, so the loss of one stops all writes.
changes:
  - file: reference-impl/broker/role/configured.ts
    from: |-
      this.ha.offsetAckedBy(needed - 1)
    to: |-
      this.ha.offsetAckedBy((this.mostSlaves = Math.max(this.mostSlaves ?? 1, this.ha.replicas.length)))
noticedBy:
  - fixed-in-sync-of-three/2
