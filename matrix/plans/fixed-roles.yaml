title: Upgrade a master/slave cluster and keep its roles
about: >-
  The servers are upgraded one at a time: NameServers, slaves, masters. The cluster has no controllers before or after the
  upgrade.
goal: new-release
rank: 1
outage: each group refuses writes while its master restarts; the other groups stay available
requirements: [CTL-UPG-01, CTL-CMP-15]
from: '>=4.0.0'
to: '>=4.0.0'
start:
  namesrv: from
  controller: none
  broker: from
  roles: fixed
  controllers: none
stages:
  - title: Upgrade each NameServer
    for: each NameServer
    steps:
      - do: stop
        requirement: CTL-UPG-01
        before: [online]
        after: [stopped]
        hand: ['Stop the NameServer:', { use: stop }]
        rollback:
          do: start
          after: [serves, online]
          hand: ['Start the NameServer:', { use: start }]
      - do: { upgrade: to }
        requirement: CTL-UPG-01
        hand: ['Switch {name} to the new release:', { use: new release }]
        rollback: { do: { upgrade: from }, hand: ['Switch {name} to the old release:', { use: old release }] }
      - do: start
        requirement: CTL-UPG-01
        after: [serves, online, acknowledged]
        hand: ['Start the NameServer on the new release:', { use: start }]
        rollback: { do: stop, after: [stopped], hand: ['Stop the NameServer:', { use: stop }] }
  - title: Upgrade each slave
    for: each slave
    steps:
      - do: stop
        requirement: CTL-CMP-15
        before: [online]
        after: [stopped]
        hand: ['Stop {name}:', { use: stop }]
        rollback:
          do: start
          after: [serves, online, caught up]
          hand: ['Start {name}:', { use: start }]
      - do: { upgrade: to }
        requirement: CTL-CMP-15
        hand: ['Switch {name} to the new release:', { use: new release }, 'Do not change the store folder of {name}, {store}.']
        rollback: { do: { upgrade: from }, hand: ['Switch {name} to the old release:', { use: old release }] }
      - do: { set: { slaveReadEnable: true } }
        onlyTo: '>=5.0.0'
        requirement: CTL-CMP-15
        hand:
          - { use: change }
          - 'From 5.0.0 on, consumers need slaveReadEnable=true to read from a slave while its master is down.'
        rollback:
          do: { restore: [slaveReadEnable] }
          hand: [{ use: undo }]
      - &synchronous
        do: keep synchronous
        requirement: CTL-PAR-01
        hand:
          - { use: change }
          - >-
            This keeps replication synchronous: from 5.0.0 on, a SYNC_MASTER does not wait for a slave unless
            inSyncReplicas=2 is set. Every broker of the group gets the same two lines. The old release ignores them.
        rollback:
          do: { restore: [inSyncReplicas, totalReplicas] }
          hand: [{ use: undo }]
      - do: start
        requirement: CTL-CMP-15
        after: [serves, online, caught up, read from slaves]
        hand: ['Start {name}:', { use: start }]
        rollback: { do: stop, after: [stopped], hand: ['Stop {name}:', { use: stop }] }
  - title: Upgrade each master
    for: each master
    steps:
      - *synchronous
      - do: stop
        requirement: CTL-CMP-15
        before: [online, caught up, read from slaves]
        after: [stopped]
        hand:
          - 'Stop {name}:'
          - { use: stop }
          - >-
            Do not use kill -9. A killed master can restart with a shorter commit log than its slave's, and a slave that
            is ahead of its master stops replicating. While the master is down, ordered consumers (MessageListenerOrderly) get nothing from {group},
            because only the master grants their queue locks.
        rollback:
          do: start
          after: [serves, online, acknowledged]
          hand: ['Start {name}:', { use: start }]
      - do: { upgrade: to }
        requirement: CTL-CMP-15
        hand: ['Switch {name} to the new release:', { use: new release }, 'Do not change the store folder of {name}, {store}.']
        rollback: { do: { upgrade: from }, hand: ['Switch {name} to the old release:', { use: old release }] }
      - do: start
        requirement: CTL-CMP-15
        after: [serves, online, acknowledged, caught up]
        hand: ['Start {name} immediately:', { use: start }]
        rollback: { do: stop, after: [stopped], hand: ['Stop {name}:', { use: stop }] }
