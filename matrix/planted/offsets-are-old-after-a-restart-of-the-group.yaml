harm: "After all brokers of a group were restarted its consumers begin where they were long ago, or at the very beginning, and get everything again."
changes:
  - file: reference-impl/broker/tables/table-set.ts
    from: |-
      addKeys(this.#unjournalled, table.name, keys);
    to: |-
      if (table.name === 'offsets') return;
          addKeys(this.#unjournalled, table.name, keys);
noticedBy:
  - features/replication/epochs.feature
