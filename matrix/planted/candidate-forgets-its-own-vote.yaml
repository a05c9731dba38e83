harm: Two controllers can lead in one term when they ask for votes at the same time, and each elects a master.
changes:
  - file: reference-impl/raft/vote.ts
    from: |-
      if (voteResult === 'ACCEPT') member
    to: |-
      if (voteResult === 'ACCEPT' && !fromSelf) member
noticedBy:
  - candidate-votes-once
says: voted twice
