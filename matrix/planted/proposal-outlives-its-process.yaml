harm: A killed master's late proposal adds a slave that the restarted master does not wait for. Its election loses acknowledged messages.
changes:
  - file: reference-impl/controller/requests/broker-ids.ts
    from: |-
      const isMasterRestart = id === brokerId;
    to: |-
      const isMasterRestart = false;
noticedBy:
  - late-proposal
