title: Upgrade DLedger groups and keep them in DLedger mode
about: >-
  The servers are upgraded one at a time: NameServers, followers, leaders. The groups elect their own leaders before and
  after the upgrade, and their data is not changed.
goal: new-release
rank: 1
outage: each group refuses writes briefly while its leader restarts and another replica takes its place
requirements: [CTL-UPG-01, CTL-CMP-15]
from: '>=4.5.0'
to: '>=4.5.0'
start:
  namesrv: from
  controller: none
  broker: from
  roles: dledger
  controllers: none
  replicasLeast: 3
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
  - title: Upgrade each follower
    for: each slave
    steps: &broker
      - do: stop
        requirement: CTL-CMP-15
        before: [online]
        after: [stopped, acknowledged]
        hand: ['Stop {name}:', { use: stop }, 'The other brokers of {group} keep running. If this one was the leader, they elect a new leader.']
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
        after: [serves, online, acknowledged]
        hand:
          - 'Start {name}:'
          - { use: start }
          - 'Its commitLogMaxOffset must reach the value that the leader showed a moment earlier:'
          - { read: [mqadmin, brokerStatus, -b, '{address}'] }
        rollback: { do: stop, after: [stopped], hand: ['Stop {name}:', { use: stop }] }
  - title: Upgrade each leader
    for: each master
    steps: *broker
