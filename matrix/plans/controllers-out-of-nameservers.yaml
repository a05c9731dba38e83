title: Move controllers out of the NameServers
about: >-
  One at a time, each embedded controller becomes a standalone process. It keeps its address, its membership in the Raft
  group and its data. To the brokers, this looks like a controller restart.
goal: standalone-controllers
rank: 1
outage: none; controllers and NameServers restart one by one
requirements: [CTL-DEP-02, CTL-DEP-03]
from: '>=5.1.1'
to: '>=5.1.1'
start:
  namesrv: to
  controller: to
  controllersMove: true
  broker: to
  roles: elected
  controllers: in NameServers
  replicasLeast: 2
stages:
  - title: Move each controller out of its NameServer
    for: each NameServer
    steps:
      - do: stop
        requirement: CTL-DEP-06
        before: [online]
        after: [stopped, acknowledged]
        hand: ['Stop the NameServer:', { use: stop }]
        rollback:
          do: start
          after: [serves, online, led]
          hand: ['Start the NameServer:', { use: start }]
      - do: { unset: [enableControllerInNamesrv] }
        requirement: CTL-CFG-01
        hand: [{ use: change }]
        rollback:
          do: { restore: [enableControllerInNamesrv] }
          hand: [{ use: undo }]
      - do: start
        requirement: CTL-DEP-02
        after: [serves, online]
        hand: ['Start the NameServer:', { use: start }]
        rollback: { do: stop, after: [stopped], hand: ['Stop the NameServer:', { use: stop }] }
      - do: start
        on: its controller
        requirement: CTL-DEP-03
        after: [serves, led, master elected]
        hand:
          - 'Put the NameServer''s controller settings, including controllerStorePath, in {conf}. Then start the controller:'
          - { use: start }
        rollback: { do: stop, after: [stopped], hand: ['Stop the controller:', { use: stop }] }
