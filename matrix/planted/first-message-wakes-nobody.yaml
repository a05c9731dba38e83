harm: A message in a quiet topic reaches its waiting consumer up to 5 s late.
changes:
  - file: reference-impl/broker/pull/held-pulls.ts
    from: |-
      if (event.nextQueueOffset <= pull.queueOffset) return false;
    to: |-
      if (event.nextQueueOffset - 1 <= pull.queueOffset) return false;
noticedBy:
  - master-replaced/killed
says: did not reach a long-polling consumer
