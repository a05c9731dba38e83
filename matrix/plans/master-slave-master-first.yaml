# yaml-language-server: $schema=../../docs/schemas/plan.schema.json
title: Move master/slave groups to controller mode with slaves that lag behind, the master first
about: >-
  Writes continue until the master stops, so it has messages that its slaves do not have. The master starts first, so nothing
  is lost. On Apache releases up to 5.5.1, a slave whose log is shorter than its master's does not join the SyncStateSet, so
  the slaves get a copy of the running master's log before they start.
goal: controller-mode
rank: 5
takeIf: NameServers and controllers already run the new release, and writes may stop only while the master restarts
outage: each group refuses writes while its master restarts; the other groups stay available
requirements: [CTL-UPG-04]
from: '<5.0.0'
to: '>=5.1.1'
start: { namesrv: to, controller: to, broker: from, roles: fixed, controllers: apart, replicasLeast: 2 }
steps:
  - title: Move the broker group to controller mode
    for: each group
    steps:
      - stop: slaves
      - wait: not aligned
      - stop: master
      - upgrade: replicas
      - { set: { enableControllerMode: true, controllerAddr: '{controllers}' }, on: replicas }
      - { unset: [brokerRole, brokerId], on: replicas }
      - keep synchronous: replicas
      - start: master
      - { keep: slaves, avoids: &behind late-slave-never-joins-after-upgrade }
      - { clear: { except: [] }, on: slaves, avoids: *behind }
      - { seed: slaves, rollback: { clear: { except: [] } }, avoids: *behind }
      - start: slaves
