harm: A slave that lost its connection once joins the SyncStateSet and is removed from it again, for ever. A master that is lost in between has no successor.
changes:
  - file: reference-impl/ha/sync-state.ts
    from: |-
      else this.#missing.delete(brokerId);
    to: |-
      else this.#missing.has(brokerId);
noticedBy:
  - killed-slave-rejoins
