harm: "Consumers that select by tag never get messages that a client of release 4 sent in a batch."
changes:
  - file: reference-impl/message/properties.ts
    from: |-
      if (message === '' || batch === '') return message + batch;
        return message.endsWith(entryEnd) ? message + batch : message + entryEnd + batch;
    to: |-
      return message + batch;
noticedBy:
  - old-client-failover
  - features/client/filters.feature
