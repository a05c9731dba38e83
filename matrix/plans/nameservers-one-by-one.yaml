# yaml-language-server: $schema=../../docs/schemas/plan.schema.json
title: Upgrade the NameServers, one by one
about: >-
  After its restart, a NameServer gets its routes from the brokers again. Meanwhile clients and brokers use the
  others.
goal: nameservers
rank: 1
outage: none; clients use the NameServers that are running
requirements: [CTL-UPG-01]
from: '<5.0.0'
to: '>=5.0.0'
start: { namesrv: from, controller: none, broker: from, roles: fixed, controllers: none, namesrvsLeast: 2 }
steps:
  - title: Upgrade each NameServer
    for: each NameServer
    steps: [{ stop: it, before: [another serves] }, upgrade, start]
