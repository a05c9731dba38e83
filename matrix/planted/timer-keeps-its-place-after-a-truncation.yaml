harm: A former master that has truncated timer messages skips as many new ones. They are never delivered once it is master again.
changes:
  - file: reference-impl/broker/timer/enqueuer.ts
    from: |-
      this.#options.files.cut(physicalOffset);
          this.#resume(0);
    to: |-
      this.#options.files.cut(physicalOffset);
noticedBy:
  - pending-after-truncation/comes-back
proves: [CTL-PND-02]
says: timer or delayed messages were not delivered
