harm: "Consumers that select by tag never get messages that a client of release 4 sent in a batch."
changes:
  - file: reference-impl/message/properties.ts
    from: |-
      if (own === '' || batch === '') return own + batch;
        return own.endsWith(entryEnd) ? own + batch : own + entryEnd + batch;
    to: |-
      return own + batch;
noticedBy:
  - old-client-failover
  - features/client/filters.feature
