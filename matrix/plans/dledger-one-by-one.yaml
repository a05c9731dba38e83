# yaml-language-server: $schema=../../docs/schemas/plan.schema.json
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
start: { namesrv: from, controller: none, broker: from, roles: dledger, controllers: none, replicasLeast: 3 }
steps:
  - title: Upgrade each NameServer
    for: each NameServer
    steps: [stop, upgrade, start]
  - title: Upgrade each follower
    for: each slave
    steps: &broker
      - stop: it
        after: [stopped, acknowledged]
        note: The other brokers of {group} keep running. If this one was the leader, they elect a new leader.
      - upgrade
      - start: it
        note:
          - 'Its commitLogMaxOffset must reach the value that the leader showed a moment earlier:'
          - { read: [mqadmin, brokerStatus, -b, '{address}'] }
  - title: Upgrade each leader
    for: each master
    steps: *broker
