harm: Two members of a group that consumes in order work on the same queue, so its messages are handled twice and out of order.
changes:
  - file: reference-impl/broker/clients/queue-locks.ts
    from: |-
      const lockMaxLiveMs = 60_000;
    to: |-
      const lockMaxLiveMs = 6_000;
noticedBy:
  - offsets-survive-failover
says: while an orderly consumer held their lock
