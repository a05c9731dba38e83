harm: A slave that connects again discards its whole log and copies it anew, while it still counts as in sync.
changes:
  - file: reference-impl/ha/auto-switch-slave.ts
    from: 'epochs: maxOffset === 0 ? [] : this.#epochs.list, maxOffset'
    to: 'epochs: [], maxOffset'
noticedBy: [slave-killed-after-reconnecting]
