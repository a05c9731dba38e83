harm: A slave that shares no epoch with its master deletes its whole log, instead of waiting for an operator.
changes:
  - file: reference-impl/ha/epoch-list.ts
    from: 'slave.epochs[0]!.startOffset === masterStart ?'
    to: 'true ?'
noticedBy: [slave-with-foreign-epoch]
