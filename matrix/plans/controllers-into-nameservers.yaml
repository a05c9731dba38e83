# yaml-language-server: $schema=../../docs/schemas/plan.schema.json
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
start: { namesrv: to, controller: to, controllersMove: true, broker: to, roles: elected, controllers: apart, replicasLeast: 2 }
steps:
  - title: Move each controller into a NameServer
    for: each controller
    steps:
      - stop: it
        note: Also keep it from starting again, because its NameServer takes its port. Disable its unit, or remove its service.
        rollback: { hand: ['Enable the controller again, and start it:', { use: start }] }
      - { stop: its NameServer, before: [], after: [stopped, acknowledged] }
      - set: { enableControllerInNamesrv: true }
        on: its NameServer
      - { start: its NameServer, after: [serves, led, online, master elected] }
