harm: Delayed, timer and transactional messages are acknowledged without waiting for the replicas.
changes:
  - file: reference-impl/broker/send/send-path.ts
    from: "noSlave ? 'flushed' : 'replicated');"
    to: "noSlave || topic !== header.topic ? 'flushed' : 'replicated');"
noticedBy: [all-ack-every-write]
says: without waiting for its slaves
