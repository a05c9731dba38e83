title: 'Wrong order, to show the loss: a slave that lags behind starts before the old master'
about: >-
  Controllers elect the first broker of a group that starts. A slave that lags behind becomes master, and the messages that
  only the old master has are lost. This plan only shows the loss.
requirements: [CTL-UPG-04]
from: '<5.0.0'
to: '>=5.1.1'
start:
  namesrv: to
  controller: to
  broker: from
  roles: fixed
  controllers: apart
  replicasLeast: 2
stages:
  - title: Move the broker group to controller mode
    for: each group
    steps:
      - do: stop
        on: slaves
        requirement: CTL-UPG-04
        before: [online]
        after: [stopped]
        hand: ['Stop {name}:', { use: stop }]
        rollback:
          do: start
          after: [serves, online]
          hand: ['Start {name}:', { use: start }]
      - do: { wait: not aligned }
        on: replicas
        requirement: CTL-UPG-04
        hand:
          - 'No action is needed. The master keeps accepting messages, so the slaves of {group} fall behind.'
      - do: stop
        on: master
        requirement: CTL-UPG-04
        after: [stopped]
        hand: ['Stop {name}:', { use: stop }]
        rollback:
          do: start
          after: [serves, acknowledged]
          hand: ['Start {name}:', { use: start }]
      - do: { upgrade: to }
        on: replicas
        requirement: CTL-UPG-04
        before: [stopped]
        hand: ['Switch {name} to the new release:', { use: new release }, 'Do not change the store folder of {name}, {store}.']
        rollback: { do: { upgrade: from }, hand: ['Switch {name} to the old release:', { use: old release }] }
      - do: { set: { enableControllerMode: true, controllerAddr: '{controllers}' } }
        on: replicas
        requirement: CTL-BRK-02
        hand: [{ use: change }]
        rollback:
          do: { restore: [enableControllerMode, controllerAddr] }
          hand: [{ use: undo }]
      - do: { unset: [brokerRole, brokerId] }
        on: replicas
        requirement: CTL-UPG-04
        hand: [{ use: change }, 'From now on the controllers assign roles and broker ids.']
        rollback:
          do: { restore: [brokerRole, brokerId] }
          hand: [{ use: undo }]
      - do: keep synchronous
        on: replicas
        requirement: CTL-BRK-14
        hand: [{ use: change }, 'This keeps replication synchronous: SYNC_MASTER has no effect in controller mode.']
        rollback:
          do: { restore: [allAckInSyncStateSet, minInSyncReplicas] }
          hand: [{ use: undo }]
      - do: start
        on: slaves
        requirement: CTL-UPG-04
        before: [stopped]
        after: [serves, elected, acknowledged]
        hand: ['Start {name}:', { use: start }]
        rollback: { do: stop, after: [stopped], hand: ['Stop {name}:', { use: stop }] }
        harm:
          unless: aligned
          what: >-
            A slave with a shorter log becomes master, and the messages that only the old master has are lost.
          counted: acknowledged messages
      - do: start
        on: master
        requirement: CTL-UPG-04
        after: [serves, in the SyncStateSet]
        hand: ['Start the old master:', { use: start }]
        rollback: { do: stop, after: [stopped], hand: ['Stop {name}:', { use: stop }] }
