harm: "Consumers that start or rebalance after a switch are sent back to where they were long ago, and get everything since then again."
changes:
  - file: reference-impl/broker/slave/metadata-copy.ts
    from: |-
      this.#take(changes);
    to: |-
      this.#take(changes.offsets?.isWhole ? changes : { ...changes, offsets: undefined });
  - file: reference-impl/broker/slave/metadata-copy.ts
    from: |-
      resetCheckpointMarker(offsets);
    to: |-
      if (offsets.version.equals(readDataVersion(dataVersion, 'new') ?? offsets.version)) return;
          resetCheckpointMarker(offsets);
noticedBy:
  - features/replication/group-progress.feature
proves: [CTL-OPS-08, CTL-REG-21]
