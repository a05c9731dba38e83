# yaml-language-server: $schema=../../docs/schemas/plan.schema.json
title: Upgrade a master/slave cluster with plain_acl.yml, and move it to users and rules and then to controller mode
about: >-
  From 5.3.3 on, brokers ignore plain_acl.yml. In the first stage, the servers are upgraded one at a time and keep their
  roles, and each broker creates users from its accounts. The cluster can stay like that for any length of time. In the
  second stage, the controllers start, and each broker group moves to controller mode with its existing data.
goal: controller-mode
rank: 2
outage: each group refuses writes while its brokers restart, and again until its slaves have caught up and it has restarted in controller mode
requirements: [CTL-UPG-01, CTL-UPG-02, CTL-UPG-03, CTL-CMP-15, CTL-ACC-01, CTL-ACC-02, CTL-ACC-03]
from: '>=4.0.0'
to: '>=5.3.3'
start: { namesrv: from, controller: joins, broker: from, roles: fixed, controllers: none, replicasLeast: 2, accounts: true }
steps:
  - include: fixed-roles-to-users
  - include: master-slave-beside-old-nameservers
