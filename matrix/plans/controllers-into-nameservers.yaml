title: Move controllers into the NameServers
about: >-
  One at a time, each controller moves into the NameServer on its host. It keeps its address, its membership in the Raft
  group and its data.
goal: embedded-controllers
rank: 1
outage: none; controllers and NameServers restart one by one
requirements: [CTL-DEP-01, CTL-DEP-02]
from: '>=5.1.1'
to: '>=5.1.1'
start:
  namesrv: to
  controller: to
  controllersMove: true
  broker: to
  roles: elected
  controllers: apart
  replicasLeast: 2
stages:
  - title: Move each controller into a NameServer
    for: each controller
    steps:
      - do: stop
        requirement: CTL-DEP-06
        before: [online]
        after: [stopped, acknowledged]
        hand: ['Stop the controller:', { use: stop }]
        rollback:
          do: start
          after: [serves, led]
          hand: ['Start the controller:', { use: start }]
      - do: stop
        on: its NameServer
        requirement: CTL-DEP-02
        after: [stopped, acknowledged]
        hand: ['Stop the NameServer:', { use: stop }]
        rollback:
          do: start
          after: [serves, online]
          hand: ['Start the NameServer:', { use: start }]
      - do: { set: { enableControllerInNamesrv: true } }
        on: its NameServer
        requirement: CTL-DEP-01
        hand: [{ use: change }, 'Also add the controller''s settings unchanged, including controllerStorePath.']
        rollback:
          do: { restore: [enableControllerInNamesrv] }
          hand: [{ use: undo }, 'Also remove the controller''s settings from this file.']
      - do: start
        on: its NameServer
        requirement: CTL-DEP-01
        after: [serves, led, online, master elected]
        hand: ['Start the NameServer:', { use: start }]
        rollback: { do: stop, after: [stopped], hand: ['Stop the NameServer:', { use: stop }] }
