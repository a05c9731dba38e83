harm: What an operator has set on a running server is gone at its next start.
changes:
  - file: reference-impl/config/live.ts
    from: |-
      current = Object.freeze({ ...current, ...values });
    to: |-
      const lines = entries(); current = Object.freeze({ ...current, ...values });
  - file: reference-impl/config/live.ts
    from: stringify(entries(), propertiesStyle)
    to: stringify(lines, propertiesStyle)
noticedBy:
  - features/operation/running-brokers.feature
says: not 96
proves: [CTL-OPS-07]
