harm: An empty slave with a fixed role copies the master's whole log, and not only its last file.
changes:
  - file: reference-impl/ha/classic-master.ts
    from: Math.max(end - (end % this.#store.segmentSize), this.#store.minPhyOffset)
    to: Math.min(end, this.#store.minPhyOffset)
noticedBy: [fixed-slave-starts-at-last-file]
