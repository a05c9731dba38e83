harm: A member of a DLedger or controller group that led while it was cut off never gets new entries again, so the loss of one more member stops the whole group.
changes:
  - file: reference-impl/raft/dispatcher.ts
    from: |-
      if (response.endIndex === this.#index) this.#appendAfter(this.#index, nowMs);
    to: |-
      if (response.endIndex <= this.#log.endIndex) this.#appendAfter(this.#index, nowMs);
noticedBy:
  - controller-loses-data
missed: A controller that is cut off leads no more before anybody can ask it for a decision.
