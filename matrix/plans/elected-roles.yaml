title: Upgrade a cluster in controller mode
about: >-
  The servers are upgraded one at a time: NameServers, controllers, slaves, masters. When a master stops, another replica
  takes over before it is restarted.
goal: new-release
rank: 1
outage: only a brief failover if the group has an in-sync slave; a group with a single broker refuses writes while it restarts
requirements: [CTL-UPG-01, CTL-DEP-04, CTL-CFG-05, CTL-DSN-20, CTL-OPS-04]
from: '>=5.1.1'
to: '>=5.1.1'
start:
  namesrv: from
  controller: from
  broker: from
  roles: elected
  controllers: anywhere
plans: [nameservers-and-controllers]
stages:
  - title: Upgrade each slave
    for: each slave
    steps:
      - do: stop
        requirement: CTL-DSN-20
        before: [online]
        after: [stopped, acknowledged]
        hand: ['Stop {name}:', { use: stop }]
        rollback:
          do: start
          after: [serves, in the SyncStateSet, online]
          hand: ['Start {name}:', { use: start }]
      - &upgrade
        do: { upgrade: to }
        requirement: CTL-DSN-20
        hand: ['Switch {name} to the new release:', { use: new release }, 'Do not change the store folder of {name}, {store}.']
        rollback: { do: { upgrade: from }, hand: ['Switch {name} to the old release:', { use: old release }] }
      - &synchronous
        do: keep synchronous
        requirement: CTL-BRK-19
        hand:
          - { use: change }
          - 'Without this change, a master on the new release can acknowledge messages that no slave has.'
        rollback:
          do: { restore: [allAckInSyncStateSet, minInSyncReplicas] }
          hand: [{ use: undo }]
      - &start
        do: start
        requirement: CTL-DSN-20
        after: [serves, in the SyncStateSet, online, acknowledged]
        hand: ['Start {name}:', { use: start }]
        rollback: { do: stop, after: [stopped], hand: ['Stop {name}:', { use: stop }] }
  - title: Upgrade each master
    for: each master
    steps:
      - do: stop
        requirement: CTL-OPS-04
        before: [online]
        after: [stopped]
        hand: ['Stop {name}:', { use: stop }]
        rollback:
          do: start
          after: [serves, in the SyncStateSet, online]
          hand: ['Start {name}:', { use: start }]
      - do: { wait: elected }
        on: slaves
        requirement: CTL-OPS-04
        after: [acknowledged]
        hand:
          - 'Wait until a broker other than {master.address} is the master:'
          - { read: [mqadmin, getSyncStateSet, -a, '{controller}', -b, '{group}'] }
      - *upgrade
      - *synchronous
      - *start
