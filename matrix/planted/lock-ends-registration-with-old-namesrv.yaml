harm: When an orderly consumer locks a queue, the master drops out of the routes of a 4.x NameServer until it registers again.
changes:
  - file: reference-impl/broker/registration/group-members.ts
    from: if (!compatibleWithOldNameSrv) {
    to: if (!compatibleWithOldNameSrv || config().enableControllerMode) {
noticedBy: [queue-lock-with-old-namesrv]
