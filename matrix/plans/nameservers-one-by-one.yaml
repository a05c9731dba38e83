title: Upgrade the NameServers, one by one
about: >-
  After its restart, a NameServer gets its routes from the brokers again. Meanwhile clients and brokers use the
  others.
goal: nameservers
rank: 1
outage: none; clients use the NameServers that are running
requirements: [CTL-UPG-01]
from: '<5.0.0'
to: '>=5.0.0'
start:
  namesrv: from
  controller: none
  broker: from
  roles: fixed
  controllers: none
  namesrvsLeast: 2
stages:
  - title: Upgrade each NameServer
    for: each NameServer
    steps:
      - do: stop
        requirement: CTL-UPG-01
        before: [another serves]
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
