harm: A consumer group that an operator barred from a topic reads it again after a restart or a failover.
changes:
  - file: reference-impl/broker/groups/group-table.ts
    from: |-
      this.#barred.replace(name, forbidden);
    to: |-
      this.#barred.replace(name, []);
noticedBy:
  - read-permission-survives-restart
says: readable=true
