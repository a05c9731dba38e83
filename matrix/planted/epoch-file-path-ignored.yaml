harm: The epoch file is not where the operator put it, so a backup or a move of the store misses it.
changes:
  - file: reference-impl/config/broker.ts
    from: |-
      given.storePathEpochFile || `${root}/epochFileCheckpoint`
    to: |-
      `${root}/epochFileCheckpoint`
noticedBy:
  - epoch-file
proves: [CTL-BRK-12]
