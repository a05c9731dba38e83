title: Upgrade controllers from 5.1.1 … 5.1.4 to 5.2.0 or later, and keep their data in the default folder
about: >-
  Without controllerStorePath, a controller keeps its data in DledgerController up to 5.1.4 and in DLedgerController from
  5.2.0 on. The upgraded controller would start without data, so the plan first sets controllerStorePath to the old folder.
goal: new-release
rank: 3
takeIf: you want to upgrade only the controllers, all at once
outage: none; failover is not possible while the controllers restart
requirements: [CTL-CFG-05]
from: '>=5.1.1 <5.2.0'
to: '>=5.2.0'
start:
  namesrv: to
  controller: from
  broker: from
  roles: elected
  controllers: apart
  defaultControllerFolder: true
  replicasLeast: 2
stages:
  - title: Upgrade the controllers and keep their data folder
    for: once
    steps:
      - do: stop
        on: controllers
        requirement: CTL-DEP-06
        before: [online]
        after: [stopped, acknowledged]
        hand: ['Stop the controller:', { use: stop }]
        rollback:
          do: start
          after: [serves, led]
          hand: ['Start the controller:', { use: start }]
      - do: { set: { controllerStorePath: '{store}' } }
        on: controllers
        requirement: CTL-CFG-05
        hand: [{ use: change }]
        rollback:
          do: { restore: [controllerStorePath] }
          hand: [{ use: undo }]
      - do: { upgrade: to }
        on: controllers
        requirement: CTL-CFG-05
        hand: ['Switch {name} to the new release:', { use: new release }]
        rollback: { do: { upgrade: from }, hand: ['Switch {name} to the old release:', { use: old release }] }
      - do: start
        on: controllers
        requirement: CTL-CFG-05
        after: [serves, led, master elected, acknowledged]
        hand:
          - 'Start the controller on the new release:'
          - { use: start }
          - 'Once the controllers have a leader, check that they report the master immediately:'
          - { read: [mqadmin, getSyncStateSet, -a, '{address}', -b, '{group}'] }
        rollback: { do: stop, after: [stopped], hand: ['Stop the controller:', { use: stop }] }
