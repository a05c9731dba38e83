harm: A former leader applies an entry that the other controllers have replaced, and so holds a decision that they never made.
changes:
  - file: reference-impl/raft/follower.ts
    from: |-
      const own = wanted && this.#log.entry(wanted.index);
    to: |-
      const own = wanted && this.#log.entry(wanted.index);
      if (own) this.#commitIndex.raiseTo(own.index);
says: committed different entries
noticedBy:
  - former-leader-log-conflicts
