# yaml-language-server: $schema=../../docs/schemas/plan.schema.json
title: Add standalone controllers, keep the old NameServers
about: >-
  The NameServers are not changed. New controllers start, and then each broker group is upgraded and moved to controller mode
  with its existing data.
goal: controller-mode
rank: 2
takeIf: the NameServers stay on their release for now, or there is only one
outage: each group refuses writes until its slaves have caught up and its master has restarted; the other groups stay available
requirements: [CTL-UPG-02, CTL-UPG-03, CTL-UPG-08]
from: '>=4.0.0'
to: '>=5.1.1'
mayKeepRelease: true
start: { namesrv: from, controller: joins, broker: from, roles: fixed, controllers: none, replicasLeast: 2 }
steps:
  - title: Start the controllers
    for: once
    steps:
      - { start: joining controllers, after: [serves] }
      - { wait: led, on: joining controllers }
  - include: master-slave-aligned
