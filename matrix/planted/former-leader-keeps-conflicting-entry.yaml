harm: A former leader keeps an entry that was never committed. As the next leader, it decides from another history than the others.
changes:
  - file: reference-impl/raft/follower.ts
    from: |-
      return wanted && storedEntry && sameEntry(wanted, storedEntry) ?
    to: |-
      return wanted && storedEntry && (sameEntry(wanted, storedEntry) || storedEntry.term < wanted.term) ?
noticedBy:
  - former-leader-log-conflicts
