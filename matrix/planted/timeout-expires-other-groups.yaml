harm: When the heartbeat of one broker times out, the controller also replaces the healthy masters of other groups.
changes:
  - file: reference-impl/controller/state/liveness.ts
    from: |-
      return this.#remove(({ lastMs, timeoutMs }) => lastMs + timeoutMs < nowMs);
    to: |-
      const late = this.#remove(({ lastMs, timeoutMs }) => lastMs + timeoutMs < nowMs);
      return [...late, ...this.#remove((one) => late.some(({ brokerName }) => brokerName !== one.brokerName))];
noticedBy:
  - other-group-survives-failover
