harm: An operator sets a group back, the master fails, and the replay is skipped.
changes:
  - file: reference-impl/broker/offsets/offset-table.ts
    from: |-
      this.#committed.set(key, readQueues(committed));
    to: |-
      const known = this.#committed.get(key);
          this.#committed.set(key, new Map(Array.from(readQueues(committed), ([id, offset]) => [id, Math.max(known?.get(id) ?? -1, offset)])));
  - file: reference-impl/broker/offsets/offset-table.ts
    from: |-
      known.set(queueId, offset);
    to: |-
      known.set(queueId, Math.max(known.get(queueId) ?? -1, offset));
noticedBy:
  - features/replication/group-progress.feature
says: for the offset of the consumer group
proves: [CTL-OPS-08]
