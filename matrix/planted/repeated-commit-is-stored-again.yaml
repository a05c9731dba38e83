harm: A producer that repeats a commit after a failover, because the answer was lost, has its message delivered twice.
changes:
  - file: reference-impl/broker/transactions/transactions.ts
    from: |-
      return halves.wasCommitted(key) || isCommitted(this.#options.store, half);
    to: |-
      return halves.wasCommitted(key);
noticedBy:
  - pending-repeated-requests
proves: [CTL-PND-01]
says: committed messages are stored more than once
