# yaml-language-server: $schema=../../docs/schemas/plan.schema.json
title: Upgrade a cluster in controller mode from 5.0.0 or 5.1.0, with slaves fully caught up
about: >-
  Controllers on 5.1.1 and later cannot read the data of older controllers. The new controllers start without data while the
  brokers keep running. Then each group refuses writes until its slaves have caught up, stops, and starts again with the new
  release, the old master first.
goal: new-release
rank: 1
outage: each group refuses writes until its slaves have caught up and its master has restarted; the other groups stay available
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
      - forbid writes: master
      - wait: not written
      - { wait: aligned, rollback: { wait: aligned } }
      - stop: slaves
        before: [online, aligned]
        noReturn: &unknown Controllers on the new release do not recognize a broker that restarts on the old release.
      - { stop: master, before: [online], noReturn: *unknown }
      - delete: [epochFileCheckpoint, epochFileCheckpoint.bak]
        on: replicas
        before: [stopped, aligned]
        after: [no epoch file]
        note: If storePathEpochFile is not set, they are in ~/store up to 5.1.0. Delete them there too.
      - upgrade: replicas
      - keep synchronous: replicas
      - start: master
      - start: slaves
      - allow writes: master
