harm: Consumers that ask for a tag never get the messages of transactions.
changes:
  - file: reference-impl/broker/transactions/half-message.ts
    from: |-
          preparedTransactionOffset: half.physicalOffset,
    to: |-
          preparedTransactionOffset: half.physicalOffset, properties: half.properties.replace(/(^|\u0002)TAGS\u0001[^\u0002]*/, ''),
noticedBy:
  - features/pending/transactions.feature
says: committed messages arrived without their tags
proves: [CTL-PND-01, CTL-PND-04]
