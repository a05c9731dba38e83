harm: An operator who says by brokerElectionPriority which slave shall be the next master gets another one.
changes:
  - file: reference-impl/controller/state/liveness.ts
    from: |-
      const { timeoutMs, electionPriority, asyncLearner } = heartbeat;
          const newest = connection.id > known.connection.id ? connection : known.connection;
          const fresh = { timeoutMs, electionPriority, asyncLearner, epoch, maxOffset, confirmOffset, lastMs: nowMs };
    to: |-
      const { timeoutMs, asyncLearner } = heartbeat;
          const newest = connection.id > known.connection.id ? connection : known.connection;
          const fresh = { timeoutMs, asyncLearner, epoch, maxOffset, confirmOffset, lastMs: nowMs };
noticedBy:
  - priority-election-live
proves:
  - CTL-DSN-15
