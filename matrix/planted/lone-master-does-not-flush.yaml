harm: A master that is alone acknowledges unflushed messages. After a power loss they are gone, and the group waits for its dead slave.
changes:
  - file: reference-impl/ha/sync-state.ts
    from: |-
      this.#agreed.members.size === 1 &&
    to: |-
      this.#agreed.members.size === 0 &&
noticedBy:
  - lone-master-loses-power
