# yaml-language-server: $schema=../../docs/schemas/plan.schema.json
title: Move master/slave groups to controller mode, with slaves fully caught up
about: >-
  Each group refuses writes until all replicas have the same log. Then its brokers stop, and start again in controller mode
  with their existing data. The other groups take the traffic meanwhile.
goal: controller-mode
rank: 3
takeIf: NameServers and controllers already run the new release
outage: each group refuses writes until its slaves have caught up and its master has restarted; the other groups stay available
requirements: [CTL-UPG-03, CTL-UPG-08]
from: '<5.0.0'
to: '>=5.1.1'
start: { namesrv: to, controller: to, broker: from, roles: fixed, controllers: apart, replicasLeast: 2 }
steps:
  - title: Move the broker group to controller mode
    for: each group
    steps:
      - forbid writes: master
      - { freeze: master, onlyOn: 4.x }
      - { wait: not written, onlyOn: 5.x }
      - wait: aligned
      - stop: slaves
      - stop: master
      - upgrade: replicas
      - { set: { enableControllerMode: true, controllerAddr: '{controllers}' }, on: replicas }
      - { unset: [brokerRole, brokerId], on: replicas }
      - keep synchronous: replicas
      - start: master
      - allow writes: master
      - start: slaves
