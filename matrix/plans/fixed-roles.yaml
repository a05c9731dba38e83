# yaml-language-server: $schema=../../docs/schemas/plan.schema.json
title: Upgrade a master/slave cluster and keep its roles
about: >-
  The NameServers are upgraded one at a time. Then each group in turn refuses writes, upgrades its slaves and its master, and
  accepts writes again. The cluster has no controllers before or after the upgrade.
goal: new-release
rank: 1
outage: one group at a time refuses writes while its brokers restart; the other groups stay available
requirements: [CTL-UPG-01, CTL-CMP-15]
from: '>=4.0.0'
to: '>=4.0.0'
start: { namesrv: from, controller: none, broker: from, roles: fixed, controllers: none }
steps:
  - title: Upgrade each NameServer
    for: each NameServer
    steps: [stop, upgrade, start]
  - title: Upgrade the broker group
    for: each group
    steps:
      - forbid writes: master
      - wait: caught up
      - title: Upgrade each slave
        for: each slave
        steps:
          - stop
          - upgrade
          - set: { slaveReadEnable: true }
            onlyTo: '>=5.0.0'
            note: From 5.0.0 on, consumers need slaveReadEnable=true to read from a slave while its master is down.
          - keep synchronous
          - { start: it, after: [serves, online, caught up, read from slaves] }
      - title: Upgrade each master
        for: each master
        steps:
          - stop: it
            before: [online, caught up, read from slaves]
            note: >-
              Do not use kill -9. A killed master can restart with a shorter commit log than its slave's, and a slave that
              is ahead of its master stops replicating. While the master is down, ordered consumers (MessageListenerOrderly) get nothing from {group},
              because only the master grants their queue locks.
          - upgrade
          - keep synchronous
          - start
      - allow writes: master
