harm: Consumers that ask for one tag get the messages of others, and clients that leave the filter to the broker handle them.
changes:
  - file: reference-impl/broker/filters/subscription-filter.ts
    from: |-
      return { matchesTagsCode: (tagsCode) => codes.has(tagsCode), matchesRecord: null };
    to: |-
      return { matchesTagsCode: () => codes.size > 0, matchesRecord: null };
noticedBy:
  - features/election/losing-a-master.feature
says: messages with other tags were delivered to consumers that filter by TagA
