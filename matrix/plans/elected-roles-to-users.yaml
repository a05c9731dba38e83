# yaml-language-server: $schema=../../docs/schemas/plan.schema.json
title: Upgrade a cluster in controller mode, and move it from accounts in plain_acl.yml to users and rules
about: >-
  From 5.3.3 on, brokers ignore plain_acl.yml, and aclEnable has no effect. Each broker therefore gets authenticationEnabled
  and authorizationEnabled with the new release, and creates users from its accounts. NameServers and controllers are
  upgraded first.
goal: access-control
rank: 1
outage: one group at a time refuses writes while its brokers restart; the other groups stay available
requirements: [CTL-UPG-01, CTL-DEP-04, CTL-ACC-01, CTL-ACC-02, CTL-ACC-03, CTL-OPS-04]
from: '>=5.1.1'
to: '>=5.3.3'
start: { namesrv: from, controller: from, broker: from, roles: elected, controllers: anywhere, replicasLeast: 2, accounts: true }
steps:
  - include: nameservers-and-controllers
  - include: access-control
