harm: A master that gets no answer to a larger SyncStateSet takes it for refused, and acknowledges messages without a slave that the controllers can elect.
changes:
  - file: reference-impl/ha/sync-state.ts
    from: |-
      if (answer === 'UNKNOWN') return;
          if (answer === 'REFUSED' ||
    to: |-
      if (typeof answer === 'string' ||
noticedBy:
  - set-growth-response-lost
proves: [CTL-REG-05]
says: acknowledged messages
