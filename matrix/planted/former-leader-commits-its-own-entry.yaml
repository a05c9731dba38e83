harm: A former leader applies an entry that the other controllers have replaced, and so holds a decision that they never made.
changes:
  - file: reference-impl/raft/follower.ts
    from: |-
      const storedEntry = wanted && this.#log.entry(wanted.index);
    to: |-
      const storedEntry = wanted && this.#log.entry(wanted.index);
      if (storedEntry) this.#commitIndex.raiseTo(storedEntry.index);
says: committed different entries
noticedBy:
  - former-leader-log-conflicts
