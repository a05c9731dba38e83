harm: A replica leads with the log that a power loss left it, and the other deletes acknowledged messages to follow it.
changes:
  - file: reference-impl/store/commit-log/unflushed-tail.ts
    from: |-
      ? 'THIS_BOOT' : 'EARLIER_BOOT'
    to: |-
      ? 'THIS_BOOT' : 'THIS_BOOT'
noticedBy:
  - master-resumes-with-shorter-log
  - crashed-slave-returns-first
  - crashed-master-restarts-twice
