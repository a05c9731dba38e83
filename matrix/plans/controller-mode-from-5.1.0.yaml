# yaml-language-server: $schema=../../docs/schemas/plan.schema.json
title: Upgrade a cluster in controller mode from 5.0.0 or 5.1.0, with slaves that lag behind
about: >-
  Controllers on 5.1.1 and later cannot read the data of older controllers. The new controllers start without data while the
  brokers keep running. Then each group stops and starts again with the new release, the old master first. On Apache releases
  up to 5.5.1, a slave whose log is shorter than its master's does not join the SyncStateSet, so the slaves get a copy
  of the running master's log before they start.
goal: new-release
rank: 2
takeIf: writes may stop only while the master restarts, and you can empty the stores of the slaves
outage: each group refuses writes while its master restarts; the other groups stay available
requirements: [CTL-UPG-09, CTL-UPG-10, CTL-UPG-11, CTL-UPG-12, CTL-UPG-13, CTL-UPG-14]
from: '>=5.0.0 <5.1.1'
to: '>=5.1.1'
start: { namesrv: to, controller: from, broker: from, roles: elected, controllers: apart, replicasLeast: 2 }
steps:
  - title: Start new controllers without old data
    for: once
    steps:
      - { stop: controllers, note: 'The brokers keep running, but failover is not possible from now on.' }
      - keep: controllers
      - { clear: { except: [] }, on: controllers }
      - upgrade: controllers
      - { start: controllers, after: [serves, led, group unknown, acknowledged] }
  - title: Upgrade the broker group
    for: each group
    steps:
      - stop: slaves
        noReturn: &unknown Controllers on the new release do not recognize a broker that restarts on the old release.
      - { stop: master, before: [online], noReturn: *unknown }
      - delete: [epochFileCheckpoint, epochFileCheckpoint.bak]
        on: replicas
        after: [no epoch file]
        note: If storePathEpochFile is not set, they are in ~/store up to 5.1.0. Delete them there too.
      - upgrade: replicas
      - keep synchronous: replicas
      - start: master
      - { keep: slaves, avoids: &behind late-slave-never-joins-after-upgrade }
      - { clear: { except: [] }, on: slaves, avoids: *behind }
      - { seed: slaves, rollback: { clear: { except: [] } }, avoids: *behind }
      - start: slaves
