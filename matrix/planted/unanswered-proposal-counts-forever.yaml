harm: A master waits for a dead slave that it had proposed without a response, and acknowledges nothing.
changes:
  - file: reference-impl/ha/sync-state.ts
    from: |-
      if (!withdraws && sameMembers(
    to: |-
      if (sameMembers(
noticedBy:
  - unanswered-proposal-slave-dies
