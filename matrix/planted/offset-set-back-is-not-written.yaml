harm: An operator sets an idle consumer group back, and after a restart of the broker the group is at its former offset again.
changes:
  - file: reference-impl/broker/offsets/offset-table.ts
    from: |-
      queues.set(id, offset);
          this.#tables.changed(this, [key]);
    to: |-
      if (offset > (queues.get(id) ?? -1)) this.#tables.changed(this, [key]);
          queues.set(id, offset);
noticedBy:
  - offset-set-back-survives-restart
