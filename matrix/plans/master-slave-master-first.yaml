title: Move master/slave groups to controller mode with slaves that lag behind, the master first
about: >-
  Writes continue until the master stops, so it has messages that its slaves do not have. The master starts first, so nothing
  is lost. On Apache releases up to 5.5.0, a slave whose log is shorter than its master's does not join the SyncStateSet, so
  empty the slaves' stores before they start.
goal: controller-mode
rank: 5
takeIf: NameServers and controllers already run the new release, and writes may stop only while the master restarts
outage: each group refuses writes while its master restarts; the other groups stay available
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
        on: master
        requirement: CTL-UPG-04
        before: [no learner]
        after: [serves, elected, acknowledged]
        hand: ['Start the old master first:', { use: start }]
        rollback: { do: stop, after: [stopped], hand: ['Stop {name}:', { use: stop }] }
      - do: start
        on: slaves
        requirement: CTL-UPG-04
        before: [master elected]
        after: [serves, in the SyncStateSet, online]
        hand: ['Start {name}:', { use: start }]
        rollback: { do: stop, after: [stopped], hand: ['Stop {name}:', { use: stop }] }
