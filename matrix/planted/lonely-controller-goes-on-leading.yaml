harm: A leading controller that reaches no other one goes on leading, and brokers that ask it get no master.
changes:
  - file: reference-impl/raft/leader.ts
    from: |-
      if (outcome === 'QUORUM') this.#quorumSeenMs = nowMs;
    to: |-
      this.#quorumSeenMs = nowMs;
noticedBy:
  - isolated-leader-steps-down
says: lost their leader
proves: [CTL-DEP-04]
