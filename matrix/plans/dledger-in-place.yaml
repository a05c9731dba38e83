title: 'Unsupported, to show why it fails: open a DLedger store with a plain broker'
about: >-
  Only a DLedger broker can read a DLedger log. A plain broker finds no messages in such a store, and may delete its consume
  queues. This plan only shows what happens.
requirements: [CTL-UPG-05]
from: '<5.0.0'
to: '>=5.1.1'
start:
  namesrv: to
  controller: to
  broker: from
  roles: dledger
  controllers: apart
  replicasLeast: 3
stages:
  - title: Move the broker group to controller mode
    for: each group
    steps:
      - do: stop
        on: replicas
        requirement: CTL-UPG-05
        after: [stopped]
        hand: ['Stop {name}:', { use: stop }]
        rollback:
          do: start
          after: [serves]
          hand: ['Start {name}:', { use: start }]
      - do: { upgrade: to }
        on: replicas
        requirement: CTL-UPG-05
        before: [stopped]
        hand: ['Switch {name} to the new release:', { use: new release }]
        rollback: { do: { upgrade: from }, hand: ['Switch {name} to the old release:', { use: old release }] }
      - do: { unset: [enableDLegerCommitLog, dLegerGroup, dLegerPeers, dLegerSelfId] }
        on: replicas
        requirement: CTL-UPG-05
        hand: [{ use: change }, 'DLedger mode and controller mode cannot both be enabled.']
        rollback:
          do: { restore: [enableDLegerCommitLog, dLegerGroup, dLegerPeers, dLegerSelfId] }
          hand: [{ use: undo }]
      - do: { set: { enableControllerMode: true, controllerAddr: '{controllers}' } }
        on: replicas
        requirement: CTL-BRK-02
        hand: [{ use: change }]
        rollback:
          do: { restore: [enableControllerMode, controllerAddr] }
          hand: [{ use: undo }]
      - do: keep synchronous
        on: replicas
        requirement: CTL-BRK-14
        hand: [{ use: change }, 'This keeps replication synchronous, as it was with DLedger.']
        rollback:
          do: { restore: [allAckInSyncStateSet, minInSyncReplicas] }
          hand: [{ use: undo }]
      - do: start
        on: replicas
        requirement: CTL-UPG-05
        before: [data in DLedger form]
        after: [does not serve]
        hand: ['Start {name}:', { use: start }, 'It must refuse the store.']
        harm:
          unless: no DLedger data
          what: A plain broker does not read a DLedger log. It starts with an empty log, and deletes the consume queues.
          counted: acknowledged messages
