harm: A controller names the master to a registering broker only if that master is dead.
changes:
  - file: reference-impl/controller/requests/broker-ids.ts
    from: brokerName, id) !== undefined;
    to: brokerName, id) === undefined;
noticedBy: [requests-about-ids]
