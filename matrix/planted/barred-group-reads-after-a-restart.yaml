harm: A consumer group that an operator barred from a topic reads it again after a restart or a failover.
changes:
  - file: reference-impl/broker/groups/group-table.ts
    from: |-
      this.#barred.replace(stored.forbiddenTable);
          if (version
    to: |-
      if (version
noticedBy:
  - read-permission-survives-restart
says: readable=true
