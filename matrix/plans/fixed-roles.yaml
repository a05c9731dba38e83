# yaml-language-server: $schema=../../docs/schemas/plan.schema.json
title: Upgrade a master/slave cluster and keep its roles
about: >-
  The servers are upgraded one at a time: NameServers, slaves, masters. The cluster has no controllers before or after the
  upgrade.
goal: new-release
rank: 1
outage: each group refuses writes while its master restarts; the other groups stay available
requirements: [CTL-UPG-01, CTL-CMP-15]
from: '>=4.0.0'
to: '>=4.0.0'
start: { namesrv: from, controller: none, broker: from, roles: fixed, controllers: none }
steps:
  - title: Upgrade each NameServer
    for: each NameServer
    steps: [stop, upgrade, start]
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
