harm: Controllers that restart forget their last election, and give the same epoch again.
changes:
  - file: reference-impl/dledger/dledger-store.ts
    from: |-
      const last = lastGoodEntry(this.#data, this.#index, this.#segmentBytes, plausible);
    to: |-
      const stored = lastGoodEntry(this.#data, this.#index, this.#segmentBytes, plausible); const last = stored !== null && stored.index > 0 ? this.#read(stored.index - 1) : null;
  - file: reference-impl/dledger/dledger-store.ts
    from: |-
      if (lastIndex < committedIndex) {
    to: |-
      if ((stored?.index ?? -1) < committedIndex) {
noticedBy:
  - old-master-truncates
  - controller-loses-data
proves: [CTL-CFG-05, CTL-DSN-04, CTL-DSN-05]
