harm: After a failover a consumer group that was deleted has its offsets again. Whoever uses its name anew misses the messages before them.
changes:
  - file: reference-impl/broker/offsets/offset-table.ts
    from: if (entry === null) return this.#remove(key);
    to: if (entry === null) return;
noticedBy:
  - master-replaced/killed
