harm: Consumers that read from a slave get nothing new, and a new master has to go through all that it copied before it serves anybody.
changes:
  - file: reference-impl/ha/auto-switch-slave.ts
    from: |-
      this.#confirmOffset = frame.confirmOffset;
          if (frame.epoch === this.#epochs.lastEpoch) return;
    to: |-
      if (frame.epoch === this.#epochs.lastEpoch) return;
          this.#confirmOffset = frame.confirmOffset;
noticedBy:
  - master-replaced/killed
says: lack messages that their master serves
