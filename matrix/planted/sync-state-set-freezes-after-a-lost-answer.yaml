harm: 'Once the controllers leave a change of the SyncStateSet unanswered, the master never changes that set again: sends block for a dead slave, or a slave that came back is never elected.'
changes:
  - file: reference-impl/ha/sync-state.ts
    from: |-
      this.#inFlight = null;
          if (typeof answer === 'string') this.#heldUntilMs = nowMs + Math.min(this.#joinLagMs, retryMaxMs);
          if (answer === 'UNKNOWN') return;
    to: |-
      if (typeof answer === 'string') this.#heldUntilMs = nowMs + Math.min(this.#joinLagMs, retryMaxMs);
          if (answer === 'UNKNOWN') return;
          this.#inFlight = null;
noticedBy:
  - slaves-catch-up-without-controller
