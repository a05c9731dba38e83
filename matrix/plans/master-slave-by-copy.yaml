# yaml-language-server: $schema=../../docs/schemas/plan.schema.json
title: Move master/slave groups to controller mode, by copying each master's store to its slaves
about: >-
  Slaves that are too far behind do not have to catch up: they get a copy of the stopped master's store.
goal: controller-mode
rank: 4
takeIf: NameServers and controllers already run the new release, and slaves are too far behind to catch up
outage: each group refuses writes while its master's store is copied to every slave; the other groups stay available
requirements: [CTL-UPG-03]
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
      - keep: slaves
      - { clear: { except: [] }, on: slaves, before: [] }
      - { copy: { from: master }, on: slaves }
      - upgrade: replicas
      - { set: { enableControllerMode: true, controllerAddr: '{controllers}' }, on: replicas }
      - { unset: [brokerRole, brokerId], on: replicas }
      - keep synchronous: replicas
      - start: master
      - start: slaves
