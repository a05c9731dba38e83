harm: When a master loses power unnoticed, a slave keeps messages in whose place the master writes others. It counts as in sync, and its log is wrong once it is elected.
changes:
  - file: reference-impl/broker/role/power-loss-recovery.ts
    from: |-
      if (hasMaster(group) || this.#endedEpoch === 0) {
    to: |-
      if (!hasMaster(group) && this.#endedEpoch === 0) {
noticedBy:
  - unclean-master-restarts-twice
