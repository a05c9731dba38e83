harm: "A producer that waits for replies to its requests gets none any more after its connection was replaced, until it is started anew."
changes:
  - file: reference-impl/broker/clients/producer-registry.ts
    from: |-
      if (!isElsewhere && this.#connections.get(clientId) === connection) this.#connections.delete(clientId);
    to: |-
      if (!isElsewhere) this.#connections.delete(clientId);
noticedBy:
  - replies-after-reconnect
says: replies did not reach
