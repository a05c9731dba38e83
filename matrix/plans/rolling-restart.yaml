title: Restart every broker, one replica at a time
about: >-
  Slaves restart first, and each is in sync again before the next one stops. The master restarts last, and another
  replica takes its place.
goal: restart
rank: 1
outage: each master restarts once, and another replica takes its place
requirements: [CTL-DSN-20, CTL-OPS-04]
from: '>=5.1.1'
to: '>=5.1.1'
start:
  namesrv: to
  controller: to
  broker: to
  roles: elected
  controllers: anywhere
  replicasLeast: 2
stages:
  - title: Restart each slave
    for: each slave
    steps:
      - do: stop
        requirement: CTL-DSN-20
        before: [online]
        after: [stopped]
        hand: ['Stop {name}:', { use: stop }]
        rollback:
          do: start
          after: [serves, in the SyncStateSet, online]
          hand: ['Start {name}:', { use: start }]
      - do: start
        requirement: CTL-DSN-20
        after: [serves, in the SyncStateSet, online, acknowledged]
        hand: ['Start {name}:', { use: start }]
        rollback: { do: stop, after: [stopped], hand: ['Stop {name}:', { use: stop }] }
  - title: Restart each master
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
      - do: start
        requirement: CTL-OPS-04
        after: [serves, in the SyncStateSet, online, acknowledged]
        hand: ['Start {name}:', { use: start }]
        rollback: { do: stop, after: [stopped], hand: ['Stop {name}:', { use: stop }] }
