title: Move master/slave groups to controller mode, by copying each master's store to its slaves
about: >-
  Slaves that are too far behind do not have to catch up: they get a copy of the stopped master's store.
goal: controller-mode
rank: 4
takeIf: NameServers and controllers already run the new release, and slaves are too far behind to catch up
outage: each group refuses writes while its master's store is copied to every slave; the other groups stay available
requirements: [CTL-UPG-03]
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
        requirement: CTL-UPG-03
        before: [online]
        after: [stopped]
        hand: ['Stop {name}:', { use: stop }]
        rollback:
          do: start
          after: [serves, online]
          hand: ['Start {name}:', { use: start }]
      - do: { wait: not aligned }
        on: replicas
        requirement: CTL-UPG-03
        hand:
          - 'No action is needed. The master keeps accepting messages, so the slaves of {group} fall behind.'
      - do: stop
        on: master
        requirement: CTL-UPG-03
        after: [stopped]
        hand: ['Stop {name}:', { use: stop }]
        rollback:
          do: start
          after: [serves, acknowledged]
          hand: ['Start {name}:', { use: start }]
      - do: keep
        on: slaves
        requirement: CTL-UPG-03
        before: [stopped]
        hand:
          - 'Back up the store to a new folder:'
          - { run: [mkdir, '{store}.kept'] }
          - { run: [cp, -a, '{store}/.', '{store}.kept/'] }
          - 'If storePathCommitLog is outside the store, back up the commit log too.'
        rollback:
          do: set backup aside
          hand:
            - 'Rename the backup, so that another attempt can make its own:'
            - { run: [mv, -T, --backup=numbered, '{store}.kept', '{store}.rolled-back'] }
      - do: { clear: { except: [] } }
        on: slaves
        requirement: CTL-UPG-03
        hand: ['Empty {store}, and any storePathCommitLog folders outside it.']
        rollback:
          do: { copy: { from: kept } }
          hand:
            - 'Restore the backup of the store:'
            - { run: [cp, -a, '{store}.kept/.', '{store}/'] }
            - 'If you backed up the commit log separately, restore it too.'
      - do: { copy: { from: master } }
        on: slaves
        requirement: CTL-UPG-03
        after: [aligned]
        hand:
          - 'Copy the stopped master''s store to {store}:'
          - { run: [rsync, -aS, --delete, '{master.host}:{master.store}/', '{store}/'] }
          - 'If storePathCommitLog is outside the store, copy the commit log in the same way.'
        rollback:
          do: { clear: { except: [] } }
          hand: ['Empty {store}, and any storePathCommitLog folders outside it.']
      - do: { upgrade: to }
        on: replicas
        requirement: CTL-UPG-03
        before: [stopped, aligned]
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
        requirement: CTL-UPG-03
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
        requirement: CTL-UPG-03
        before: [no learner]
        after: [serves, elected, acknowledged]
        hand: ['Start the old master first:', { use: start }]
        rollback: { do: stop, after: [stopped], hand: ['Stop {name}:', { use: stop }] }
      - do: start
        on: slaves
        requirement: CTL-UPG-03
        before: [master elected]
        after: [serves, in the SyncStateSet, online]
        hand: ['Start {name}:', { use: start }]
        rollback: { do: stop, after: [stopped], hand: ['Stop {name}:', { use: stop }] }
