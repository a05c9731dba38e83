harm: Messages of transactions all land in the first queue, out of order with others of the same key.
changes:
  - file: reference-impl/broker/transactions/half-message.ts
    from: |-
      topic,
          queueId,
          storeHost,
    to: |-
      topic,
          storeHost,
noticedBy:
  - features/pending/transactions.feature
says: a different queue than their producer chose
proves: [CTL-PND-01, CTL-PND-04]
