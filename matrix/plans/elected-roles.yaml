# yaml-language-server: $schema=../../docs/schemas/plan.schema.json
title: Upgrade a cluster in controller mode
about: >-
  The servers are upgraded one at a time: NameServers, controllers, and then the slaves and the master of each group. When a
  master stops, another replica takes over before it is restarted. If there are other groups, they take the writes meanwhile.
goal: new-release
rank: 1
outage: one group at a time refuses writes while its brokers restart; the other groups stay available
requirements: [CTL-UPG-01, CTL-DEP-04, CTL-CFG-05, CTL-DSN-20, CTL-OPS-04]
from: '>=5.1.1'
to: '>=5.1.1'
start: { namesrv: from, controller: from, broker: from, roles: elected, controllers: anywhere }
steps:
  - include: nameservers-and-controllers
  - title: Upgrade the broker group
    for: each group
    steps:
      - { forbid writes: replicas, prevents: &busy half-written-message-survives-crash }
      - { wait: caught up, prevents: *busy }
      - title: Upgrade each slave
        for: each slave
        steps: [{ stop: it, after: [stopped, acknowledged] }, upgrade, keep synchronous, start]
      - title: Upgrade each master
        for: each master
        steps:
          - stop
          - wait: elected
            on: slaves
            after: [acknowledged]
            hand:
              - 'Wait until a broker other than {master.address} is the master:'
              - { read: [mqadmin, getSyncStateSet, -a, '{controller}', -b, '{group}'] }
          - upgrade
          - keep synchronous
          - start
      - { allow writes: replicas, prevents: *busy }
