harm: Operators do not find a message by its key, nor by the last one of several.
changes:
  - file: reference-impl/store/queues/record-properties.ts
    from: |-
      for (let at = from; at <= to; at++) {
    to: |-
      for (let at = from; at < to; at++) {
noticedBy:
  - master-replaced/killed
