harm: A broker keeps the statistics of a deleted consumer group.
changes:
  - file: reference-impl/broker/groups/handlers.ts
    from: "key.endsWith("
    to: "key.startsWith("
noticedBy: [requests-about-pulls]
