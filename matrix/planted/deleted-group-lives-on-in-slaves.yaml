harm: After a failover a consumer group that was deleted has its offsets again. Whoever uses its name anew misses the messages before them.
changes:
  - file: reference-impl/broker/offsets/offset-table.ts
    from: |-
      this.#remove(key);
          this.#tables.changed(this, [key]);
    to: |-
      this.#remove(key);
          this.#tables.changed(this, []);
noticedBy:
  - master-replaced/killed
