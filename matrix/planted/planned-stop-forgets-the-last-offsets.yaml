harm: After a planned stop of consumers and brokers, consumers get the messages of the last seconds a second time.
changes:
  - file: reference-impl/broker/running-broker.ts
    from: |-
      of [offsets, filters, schedule,
    to: |-
      of [filters, schedule,
  - file: reference-impl/broker/tables/table-set.ts
    from: |-
      this.#logOffset = undefined;
    to: |-
      this.#logOffset = undefined;
          this.#unjournalled.delete('offsets');
          for (const table of this.#journalled) if (table.name === 'offsets') this.#journalled.delete(table);
noticedBy:
  - features/operation/running-brokers.feature
