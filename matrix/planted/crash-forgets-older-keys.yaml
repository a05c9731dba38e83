harm: After a broker was killed, an operator does not find older messages by their keys.
changes:
  - file: reference-impl/store/recovery/recovery.ts
    from: |-
      index.truncateTo(start);
    to: |-
      index.deleteAll();
noticedBy:
  - slave-with-many-files-elected
