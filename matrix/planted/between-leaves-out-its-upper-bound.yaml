harm: Consumers with an SQL filter miss the messages whose value is the upper bound of a BETWEEN.
changes:
  - file: reference-impl/filter/comparisons.ts
    from: |-
      orderComparison(operand, '<=', high)
    to: |-
      orderComparison(operand, '<', high)
noticedBy:
  - features/client/filters.feature
says: withheld from consumers that filter by properties
