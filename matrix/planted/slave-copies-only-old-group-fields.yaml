harm: A failover resets a consumer group's retry policy, its ordering and its consume timeout.
changes:
  - file: reference-impl/broker/groups/group-table.ts
    from: |-
      else this.#groups.set(name, readGroupConfig(config, name));
    to: |-
      else this.#groups.set(name, readGroupConfig(groupConfigFields(readGroupConfig(config, name), 'old'), name));
  - file: reference-impl/broker/groups/group-table.ts
    from: |-
      for (const [name, entry] of groupEntries(stored)) this.take(name, entry);
    to: |-
      for (const [name, entry] of groupEntries(stored)) {
        const { config } = entry as GroupEntry;
        this.take(name, entry);
        if (config !== undefined) this.#groups.set(name, config);
      }
noticedBy: [master-replaced/killed]
says: consumeMessageOrderly
