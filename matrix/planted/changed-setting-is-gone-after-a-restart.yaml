harm: "A setting that an operator changed while the server ran is the old one again after the next start."
changes:
  - file: reference-impl/config/live.ts
    from: current = Object.freeze({ ...current, ...values });
    to: |-
      const lines = entries();
            current = Object.freeze({ ...current, ...values });
  - file: reference-impl/config/live.ts
    from: stringify(entries(), propertiesStyle)
    to: stringify(lines, propertiesStyle)
noticedBy:
  - features/operation/running-brokers.feature
proves: [CTL-OPS-07]
