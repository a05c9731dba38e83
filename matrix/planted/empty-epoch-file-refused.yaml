harm: A broker whose epoch file is empty does not start.
changes:
  - file: reference-impl/ha/epoch-file.ts
    from: if (texts.every((text) => text === '')) return [];
    to: if (texts.length === 0) return [];
noticedBy: [slave-with-empty-epoch-file]
