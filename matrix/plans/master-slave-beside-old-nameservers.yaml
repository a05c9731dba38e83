title: Add standalone controllers, keep the old NameServers
about: >-
  The NameServers are not changed. New controllers start, and then each broker group is upgraded and moved to controller mode
  with its existing data.
goal: controller-mode
rank: 2
takeIf: the NameServers stay on their release for now, or there is only one
outage: each group refuses writes until its slaves have caught up and its master has restarted; the other groups stay available
requirements: [CTL-UPG-02, CTL-UPG-03, CTL-UPG-08]
from: '>=4.0.0'
to: '>=5.1.1'
mayKeepRelease: true
start:
  namesrv: from
  controller: joins
  broker: from
  roles: fixed
  controllers: none
  replicasLeast: 2
stages:
  - title: Start the controllers
    for: once
    steps:
      - do: start
        on: joining controllers
        requirement: CTL-UPG-02
        after: [serves]
        hand: ['Start a controller on the new release:', { use: start }]
        rollback: { do: stop, after: [stopped], hand: ['Stop the controller:', { use: stop }] }
      - do: { wait: led }
        on: joining controllers
        requirement: CTL-UPG-02
        hand:
          - 'Wait until the controllers have a leader:'
          - { read: [mqadmin, getControllerMetaData, -a, '{address}'] }
  - title: Move the broker group to controller mode
    for: each group
    steps:
      - do: forbid writes
        on: master
        requirement: CTL-UPG-03
        before: [online]
        after: [writes forbidden]
        hand:
          - { use: back up conf }
          - 'Forbid writes to {name}:'
          - { run: [mqadmin, updateBrokerConfig, -b, '{address}', -k, brokerPermission, -v, '4'] }
          - { use: restore conf }
          - { use: keep writes forbidden }
          - 'Producers stop sending to {group} within 30 s, when they refresh their routes.'
        rollback:
          do: allow writes
          after: [acknowledged]
          hand: [{ use: allow writes }]
      - do: freeze
        on: master
        onlyOn: 4.x
        requirement: CTL-UPG-03
        hand:
          - >-
            Check that the disk of the logs of {name} has room, and wait until writes have been forbidden for 30 s. The role SLAVE then
            makes it keep due delayed messages and retries for later, while it still replicates its log.
          - { use: freeze }
          - >-
            The output must contain "update broker config success". Go on without delay: while a transaction is open, the frozen master
            can take most of a core and log megabytes of errors per second. The transaction is kept.
        rollback: { do: unfreeze, hand: [{ use: unfreeze }] }
      # A frozen 5.x master would drop the timer messages that fall due.
      - do: { wait: not written }
        on: master
        onlyOn: 5.x
        requirement: CTL-UPG-03
        hand:
          - >-
            Wait until commitLogMaxOffset has not changed for a minute. Sends that are already in flight are still acknowledged,
            and delayed messages are appended when they fall due, so the wait can last as long as your longest delay:
          - { read: [mqadmin, brokerStatus, -b, '{address}'] }
      - do: { wait: aligned }
        on: replicas
        requirement: CTL-UPG-03
        hand:
          - 'Wait until commitLogMaxOffset of {name} equals that of the other replicas of {group}:'
          - { read: [mqadmin, brokerStatus, -b, '{address}'] }
        rollback:
          do: { wait: caught up }
          hand:
            - 'Wait until commitLogMaxOffset of {name} reaches the value that the master of {group} showed a moment earlier:'
            - { read: [mqadmin, brokerStatus, -b, '{address}'] }
      - do: stop
        on: slaves
        requirement: CTL-UPG-03
        after: [stopped]
        hand: ['Stop {name}:', { use: stop }]
        rollback:
          do: start
          after: [serves, online]
          hand: ['Start {name}:', { use: start }]
      - do: stop
        on: master
        requirement: CTL-UPG-03
        after: [stopped]
        hand: ['Stop {name}:', { use: stop }]
        rollback:
          do: start
          after: [serves]
          hand:
            - { use: restore conf }
            - { use: keep writes forbidden }
            - >-
              Skip neither change: the old release cannot start with a file that the new one has rewritten, and the master
              must refuse writes until its slaves are back. Start {name}:
            - { use: start }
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
        after: [serves, elected]
        hand: ['Start the old master first:', { use: start }]
        rollback: { do: stop, after: [stopped], hand: ['Stop {name}:', { use: stop }] }
      - do: allow writes
        on: master
        requirement: CTL-UPG-03
        after: [acknowledged]
        hand: [{ use: allow writes }]
        rollback:
          do: forbid writes
          after: [writes forbidden]
          hand: [{ use: forbid writes }]
      - do: start
        on: slaves
        requirement: CTL-UPG-03
        before: [master elected]
        after: [serves, in the SyncStateSet, online]
        hand: ['Start {name}:', { use: start }]
        rollback: { do: stop, after: [stopped], hand: ['Stop {name}:', { use: stop }] }
