# yaml-language-server: $schema=../../docs/schemas/plan.schema.json
title: Restart every broker, one replica at a time
about: >-
  Slaves restart first, and each is in sync again before the next one stops. The master restarts last, and another
  replica takes its place.
goal: restart
rank: 1
outage: one group at a time refuses writes while its brokers restart; the other groups stay available
requirements: [CTL-DSN-20, CTL-OPS-04]
from: '>=5.1.1'
to: '>=5.1.1'
start: { namesrv: to, controller: to, broker: to, roles: elected, controllers: anywhere, replicasLeast: 2 }
steps:
  - title: Restart the broker group
    for: each group
    steps:
      - { forbid writes: replicas, prevents: &busy half-written-message-survives-crash }
      - { wait: caught up, prevents: *busy }
      - title: Restart each slave
        for: each slave
        steps: [restart]
      - title: Restart each master
        for: each master
        steps: [restart]
      - { allow writes: replicas, prevents: *busy }
