harm: When master and controller lose power together, a slave keeps messages in whose place the master writes others. It counts as in sync, and its log is wrong once it is elected.
changes:
  - file: reference-impl/ha/auto-switch.ts
    from: |-
      const isResumed = masterEpoch === epochs.lastEpoch;
    to: |-
      const isResumed = masterEpoch < epochs.lastEpoch;
noticedBy:
  - master-and-controller-lose-power
