# yaml-language-server: $schema=../../docs/schemas/plan.schema.json
title: Upgrade controllers from 5.1.1 … 5.1.4 to 5.2.0 or later, and keep their data in the default folder
about: >-
  Without controllerStorePath, a controller keeps its data in DledgerController up to 5.1.4 and in DLedgerController from
  5.2.0 on. The upgraded controller would start without data, so the plan first sets controllerStorePath to the old folder.
goal: new-release
rank: 3
takeIf: you want to upgrade only the controllers
outage: none; failover works while a majority of the controllers is running
requirements: [CTL-CFG-05]
from: '>=5.1.1 <5.2.0'
to: '>=5.2.0'
start: { namesrv: to, controller: from, broker: from, roles: elected, controllers: apart, defaultControllerFolder: true, replicasLeast: 2 }
steps:
  - title: Upgrade the controllers and keep their data folder
    for: each controller
    steps:
      - stop
      - set: { controllerStorePath: '{store}' }
      - upgrade
      - start: it
        after: [serves, led, master elected, acknowledged]
        note:
          - 'Once the controllers have a leader, check that they report the master immediately:'
          - { read: [mqadmin, getSyncStateSet, -a, '{address}', -b, '{group}'] }
