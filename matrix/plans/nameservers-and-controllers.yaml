title: Upgrade NameServers and controllers, and keep the brokers as they are
about: >-
  The servers are upgraded one at a time. A NameServer with an embedded controller is treated as a controller. The controller
  leader is upgraded last, so that only one election is needed.
goal: nameservers
rank: 2
outage: none; clients use their cached routes, and failover works while a majority of the controllers is running
requirements: [CTL-UPG-01, CTL-DEP-04, CTL-CFG-05]
from: '>=5.1.1'
to: '>=5.1.1'
start:
  namesrv: from
  controller: from
  broker: from
  roles: elected
  controllers: anywhere
stages:
  - title: Upgrade each NameServer
    for: each plain NameServer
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
  - title: Upgrade each controller, the leader last
    for: each controller, the leader last
    steps:
      - do: stop
        requirement: CTL-DEP-04
        before: [online, led]
        after: [stopped, acknowledged]
        hand: ['Stop {name}:', { use: stop }]
        rollback:
          do: start
          after: [serves, online, led]
          hand: ['Start {name}:', { use: start }]
      - do: { set: { controllerStorePath: '{store}' } }
        on: it if its data folder is renamed
        requirement: CTL-CFG-05
        hand:
          - { use: change }
          - >-
            Replace ~ with the home folder of the user who runs the controller. Without this key, releases from 5.2.0 on look
            for the controller's data in a different folder.
        rollback:
          do: { restore: [controllerStorePath] }
          hand: [{ use: undo }]
      - do: { upgrade: to }
        requirement: CTL-DEP-04
        hand: ['Switch {name} to the new release:', { use: new release }]
        rollback: { do: { upgrade: from }, hand: ['Switch {name} to the old release:', { use: old release }] }
      - do: start
        requirement: CTL-DEP-04
        after: [serves, online, led, master elected, acknowledged]
        hand: ['Start {name} on the new release:', { use: start }]
        rollback: { do: stop, after: [stopped], hand: ['Stop {name}:', { use: stop }] }
