harm: A broker keeps the statistics of a deleted topic.
changes:
  - file: reference-impl/broker/topics/deletion.ts
    from: key === topic || key
    to: key === topic && key
noticedBy: [requests-about-statistics]
