# yaml-language-server: $schema=../../docs/schemas/plan.schema.json
title: Replace a single controller with three
about: >-
  Controllers read the members of their Raft group from their configuration files, and members cannot be added while the
  group is running. The controller that has the data starts first, because the two new ones would form a majority without
  data.
goal: more-controllers
rank: 1
outage: one group at a time refuses writes while its brokers restart; the other groups stay available
requirements: [CTL-DEP-04, CTL-CFG-03]
from: '>=5.1.1'
to: '>=5.1.1'
start: { namesrv: to, controller: to, controllersJoin: true, broker: to, roles: elected, controllers: apart, replicasLeast: 2 }
steps:
  - title: Restart the single controller with all three in its peer list
    for: once
    steps:
      - { stop: controllers, note: 'The brokers keep running without it, but failover is not possible.' }
      # No rollback restores the backup: it lacks the elections since, and brokers ignore roles from an older epoch.
      - keep: controllers
      - { set: { controllerDLegerPeers: '{peers}' }, on: controllers }
      - { start: controllers, note: It cannot become the leader until a second controller is running. }
  - title: Start each new controller
    for: each joining controller
    steps:
      - start: it
        before: [another serves]
        after: [serves, led, master elected]
        note:
          - 'Check that it reports the leader, and the same master as before:'
          - { read: [mqadmin, getControllerMetaData, -a, '{address}'] }
          - { read: [mqadmin, getSyncStateSet, -a, '{address}', -b, '{group}'] }
  - title: Restart the broker group
    for: each group
    steps:
      - { forbid writes: replicas, prevents: &busy half-written-message-survives-crash }
      - { wait: caught up, prevents: *busy }
      - title: List all three controllers in each slave's controllerAddr
        for: each slave
        steps: &broker [stop, { set: { controllerAddr: '{controllers}' } }, start]
      - title: List all three controllers in each master's controllerAddr
        for: each master
        steps: *broker
      - { allow writes: replicas, prevents: *busy }
