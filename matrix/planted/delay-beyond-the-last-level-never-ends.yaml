harm: "A message with a higher delay level than the broker has is acknowledged and never delivered; the same happens to a message that a consumer failed on so often that its next pause would be beyond the last level."
changes:
  - file: reference-impl/broker/send/delayed.ts
    from: |-
      queueId: level - 1,
    to: |-
      queueId: delayLevel - 1,
noticedBy:
  - delay-level-out-of-range
