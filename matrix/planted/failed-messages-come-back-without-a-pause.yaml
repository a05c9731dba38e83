harm: A message on which a consumer failed comes back at once instead of later. An outage of a few seconds makes dead letters of it.
changes:
  - file: reference-impl/broker/schedule/schedule-service.ts
    from: |-
      #due({ storeTimestamp }: StoredMessage,
    to: |-
      #due({ bornTimestamp }: StoredMessage,
  - file: reference-impl/broker/schedule/schedule-service.ts
    from: |-
      const dueMs = storeTimestamp + delayMs;
    to: |-
      const dueMs = bornTimestamp + delayMs;
noticedBy:
  - features/pending/retries.feature
says: before their retry delay had elapsed
