harm: After a planned restart, or after old files were deleted, consumers never get the oldest message that the commit log still holds.
changes:
  - file: reference-impl/store/queues/consume-queue.ts
    from: |-
      isFiller(view, at) || readInt64(view, at) < minPhysicOffset;
    to: |-
      isFiller(view, at) || readInt64(view, at) <= minPhysicOffset;
noticedBy:
  # In controller mode, the log begins with an operator's change, and not with a message.
  - upgrade-two-groups
