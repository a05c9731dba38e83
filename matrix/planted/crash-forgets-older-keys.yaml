harm: After a broker was killed, an operator does not find older messages by their keys.
changes:
  - file: reference-impl/store/recovery.ts
    from: |-
      index.truncateTo(start);
    to: |-
      index.deleteAll();
noticedBy:
  - features/operation/machines.feature:24
