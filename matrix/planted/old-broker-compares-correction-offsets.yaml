harm: An old broker answers a query for correction offsets as a new one does.
changes:
  - file: reference-impl/broker/offsets/tool-handlers.ts
    from: "release === 'new' && header.compareGroup ?"
    to: "header.compareGroup ?"
noticedBy: [correction-offsets-of-old-broker]
