# yaml-language-server: $schema=../../docs/schemas/plan.schema.json
title: Replace DLedger groups with new groups in controller mode
about: >-
  New groups in controller mode take over the traffic. The old groups stop when all their messages are consumed, and are
  retired with their data.
goal: controller-mode
rank: 6
takeIf: you have machines for new groups, and writes must not stop
outage: none; the new group accepts writes before the old one refuses them
requirements: [CTL-UPG-05, CTL-UPG-07]
from: '<5.0.0'
to: '>=5.1.1'
start: { namesrv: to, controller: to, broker: from, roles: dledger, controllers: apart, replicasLeast: 3, groupsJoin: true }
steps:
  - title: Start a new group alongside the old one
    for: each group
    steps:
      - copy: { from: old master, only: [config/topics.json, config/subscriptionGroup.json] }
        on: joining brokers
        after: [topics known]
      - keep synchronous: joining brokers
      - start: first joining broker
        after: [serves, online]
        noReturn: The new group accepts messages from now on. To remove it, first drain it in the way this plan drains the old group.
      - { start: joining brokers, before: [] }
  - title: Drain and stop the old group
    for: each group
    steps:
      - forbid writes: replicas
      - { wait: not written, on: replicas }
      - wait: nothing pending
      - wait: drained
      - stop: replicas
