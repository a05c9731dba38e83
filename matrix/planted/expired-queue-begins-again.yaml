harm: A new replica starts a queue whose messages have expired at offset 0, and consumers skip its next messages.
changes:
  - file: reference-impl/broker/slave/metadata-copy.ts
    from: |-
      adoptQueueEnds(queueEnds)
    to: |-
      adoptQueueEnds([])
noticedBy:
  - consumer-of-expired-queue
