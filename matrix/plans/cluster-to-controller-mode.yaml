# yaml-language-server: $schema=../../docs/schemas/plan.schema.json
title: 'Move the whole cluster to controller mode: NameServers, controllers, broker groups'
about: >-
  NameServers are upgraded one by one, then the controllers start, then each broker group is upgraded and moved to controller
  mode with its existing data.
goal: controller-mode
rank: 1
outage: each group refuses writes until its slaves have caught up and its master has restarted; the other groups stay available
requirements: [CTL-UPG-01, CTL-UPG-02, CTL-UPG-03, CTL-UPG-08]
from: '>=4.0.0'
to: '>=5.1.1'
start: { namesrv: from, controller: joins, broker: from, roles: fixed, controllers: none, namesrvsLeast: 2, replicasLeast: 2 }
steps:
  - include: nameservers-one-by-one
  - include: master-slave-beside-old-nameservers
