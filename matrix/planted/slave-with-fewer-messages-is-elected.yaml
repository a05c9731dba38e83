harm: "Of two slaves the one with fewer messages can become master: messages that were acknowledged because the other one had them are gone."
changes:
  - file: reference-impl/controller/state/liveness.ts
    from: |-
      const forward =
            heartbeat.epoch > known.epoch || (heartbeat.epoch === known.epoch && heartbeat.maxOffset > known.maxOffset);
    to: |-
      const forward = heartbeat.epoch > known.epoch;
noticedBy:
  - latest-log-length-counts
proves: [CTL-DSN-15]
