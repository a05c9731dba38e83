title: Replace a single controller with three
about: >-
  Controllers read the members of their Raft group from their configuration files, and members cannot be added while the
  group is running. The controller that has the data starts first, because the two new ones would form a majority without
  data.
goal: more-controllers
rank: 1
outage: each master restarts once, and another replica takes its place
requirements: [CTL-DEP-04, CTL-CFG-03]
from: '>=5.1.1'
to: '>=5.1.1'
start:
  namesrv: to
  controller: to
  controllersJoin: true
  broker: to
  roles: elected
  controllers: apart
  replicasLeast: 2
stages:
  - title: Restart the single controller with all three in its peer list
    for: once
    steps:
      - do: stop
        on: controllers
        requirement: CTL-DEP-06
        before: [online]
        after: [stopped, acknowledged]
        hand: ['Stop the controller:', { use: stop }, 'The brokers keep running without it, but failover is not possible.']
        rollback:
          do: start
          after: [serves, led]
          hand: ['Start the controller:', { use: start }]
      - do: keep
        on: controllers
        requirement: CTL-CFG-05
        hand:
          - 'Back up the controller''s data to a new folder:'
          - { run: [mkdir, '{store}.kept'] }
          - { run: [cp, -a, '{store}/.', '{store}.kept/'] }
        # The backup is not restored: it lacks the elections since, and brokers ignore roles from an older epoch.
        rollback:
          do: set backup aside
          hand:
            - 'Rename the backup, so that another attempt can make its own:'
            - { run: [mv, -T, --backup=numbered, '{store}.kept', '{store}.rolled-back'] }
      - do: { set: { controllerDLegerPeers: '{peers}' } }
        on: controllers
        requirement: CTL-CFG-03
        hand: [{ use: change }]
        rollback:
          do: { restore: [controllerDLegerPeers] }
          hand: [{ use: undo }]
      - do: start
        on: controllers
        requirement: CTL-CFG-05
        after: [serves]
        hand:
          - 'Start the controller that has the data before any other:'
          - { use: start }
          - 'It cannot become the leader until a second controller is running.'
        rollback: { do: stop, after: [stopped], hand: ['Stop the controller:', { use: stop }] }
  - title: Start each new controller
    for: each joining controller
    steps:
      - do: start
        requirement: CTL-DEP-04
        before: [another serves]
        after: [serves, led, master elected]
        hand:
          - 'Start a new controller:'
          - { use: start }
          - 'Check that it reports the leader, and the same master as before:'
          - { read: [mqadmin, getControllerMetaData, -a, '{address}'] }
          - { read: [mqadmin, getSyncStateSet, -a, '{address}', -b, '{group}'] }
        rollback: { do: stop, after: [stopped], hand: ['Stop the controller:', { use: stop }] }
  - title: List all three controllers in each slave's controllerAddr
    for: each slave
    steps:
      - do: stop
        requirement: CTL-BRK-04
        before: [online]
        after: [stopped]
        hand: ['Stop {name}:', { use: stop }]
        rollback:
          do: start
          after: [serves, in the SyncStateSet, online]
          hand: ['Start {name}:', { use: start }]
      - do: { set: { controllerAddr: '{controllers}' } }
        requirement: CTL-BRK-03
        hand: [{ use: change }]
        rollback: { do: { restore: [controllerAddr] }, hand: [{ use: undo }] }
      - do: start
        requirement: CTL-BRK-04
        after: [serves, in the SyncStateSet, online, acknowledged]
        hand: ['Start {name}:', { use: start }]
        rollback: { do: stop, after: [stopped], hand: ['Stop {name}:', { use: stop }] }
  - title: List all three controllers in each master's controllerAddr
    for: each master
    steps:
      - do: stop
        requirement: CTL-BRK-04
        before: [online]
        after: [stopped]
        hand: ['Stop {name}:', { use: stop }]
        rollback:
          do: start
          after: [serves, in the SyncStateSet, online]
          hand: ['Start {name}:', { use: start }]
      - do: { set: { controllerAddr: '{controllers}' } }
        requirement: CTL-BRK-03
        hand: [{ use: change }]
        rollback: { do: { restore: [controllerAddr] }, hand: [{ use: undo }] }
      - do: start
        requirement: CTL-BRK-04
        after: [serves, in the SyncStateSet, online, acknowledged]
        hand: ['Start {name}:', { use: start }]
        rollback: { do: stop, after: [stopped], hand: ['Stop {name}:', { use: stop }] }
