harm: Once a file of the commit log is full, the first message of the next one names a wrong place. Nobody finds it by its id, and a killed broker starts without it and all that came later.
changes:
  - file: reference-impl/store/commit-log/commit-log.ts
    from: |-
      this.#closeSegment();
            chunk = this.#room(bound);
            at = chunk.used + prefix;
            const offset = this.#maxOffset + prefix;
    to: |-
      const offset = this.#maxOffset + prefix;
            this.#closeSegment();
            chunk = this.#room(bound);
            at = chunk.used + prefix;
noticedBy:
  - features/replication/last-file.feature
