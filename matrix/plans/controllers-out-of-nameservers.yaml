# yaml-language-server: $schema=../../docs/schemas/plan.schema.json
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
start: { namesrv: to, controller: to, controllersMove: true, broker: to, roles: elected, controllers: in NameServers, replicasLeast: 2 }
steps:
  - title: Move each controller out of its NameServer
    for: each NameServer
    steps:
      - { stop: it, after: [stopped, acknowledged], rollback: { after: [serves, online, led] } }
      - unset: [enableControllerInNamesrv]
      - { start: it, after: [serves, online] }
      - start: its controller
        after: [serves, led, master elected]
        hand:
          - 'Put the NameServer''s controller settings, including controllerStorePath, in {conf}. Then start the controller:'
          - { use: start }
