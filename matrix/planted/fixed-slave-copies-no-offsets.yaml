harm: A slave with a fixed role never copies consumer offsets, so its consumers start again from old messages.
changes:
  - file: reference-impl/broker/slave/metadata-copy.ts
    from: (fields) => this.#takeOffsets(fields)
    to: () => undefined
noticedBy: [fixed-slave-copies-offsets]
