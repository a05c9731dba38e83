harm: A timer message that replicas confirm only after its time is never delivered.
changes:
  - file: reference-impl/broker/timer/enqueuer.ts
    from: |-
      freeFrom(Math.max(place.slotMs, openMs), openMs)
    to: |-
      freeFrom(place.slotMs, openMs)
noticedBy:
  - features/pending/together.feature
proves: [CTL-PND-01, CTL-PND-02, CTL-PND-03]
