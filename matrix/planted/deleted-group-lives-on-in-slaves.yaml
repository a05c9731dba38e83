harm: After a failover a consumer group that was deleted has its offsets again. Whoever uses its name anew misses the messages before them.
changes:
  - file: reference-impl/broker/offsets/offset-table.ts
    from: |-
      this.#deleted.add(key);
          if (this.#deleted.size
    to: |-
      if (this.#deleted.size
noticedBy:
  - master-replaced/killed
