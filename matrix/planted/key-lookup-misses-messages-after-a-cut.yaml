harm: "An operator who looks for a message by its key or id does not find it, although consumers got it."
changes:
  - file: reference-impl/store/message-store.ts
    from: |-
      queues.truncateTo(offset);
            index.reindexFrom(offset);
    to: |-
      queues.truncateTo(offset);
noticedBy:
  - features/election/candidates.feature
missed: Only an unclean election cuts off what is in the index, and the former master has to lead again after it.
