harm: Once enableAutoInSyncReplicas may lower the count, it ignores minInSyncReplicas, and a master acknowledges alone.
changes:
  - file: reference-impl/broker/role/replication-rules.ts
    from: |-
      Math.max(Math.min(inSyncReplicas, inSync), minInSyncReplicas)
    to: |-
      Math.max(Math.min(inSyncReplicas, inSync), minInSyncReplicas < inSyncReplicas ? 1 : minInSyncReplicas)
noticedBy:
  - fixed-auto-in-sync-of-three
