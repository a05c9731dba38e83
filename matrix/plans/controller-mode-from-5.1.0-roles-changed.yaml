title: 'Wrong order, to show the loss: upgrade from 5.0.0 or 5.1.0 and start a slave first'
about: >-
  Controllers without data elect the first broker that starts. A slave that lags behind becomes master, and the messages that
  it does not have are lost. This plan only shows the loss.
requirements: [CTL-UPG-15]
from: '>=5.0.0 <5.1.1'
to: '>=5.1.1'
start:
  namesrv: to
  controller: from
  broker: from
  roles: elected
  controllers: apart
  replicasLeast: 2
stages:
  - title: Start new controllers without old data
    for: once
    steps:
      - do: stop
        on: controllers
        requirement: CTL-UPG-10
        before: [online]
        after: [stopped, acknowledged]
        hand: ['Stop the controller:', { use: stop }, 'The brokers keep running, but failover is not possible from now on.']
        rollback:
          do: start
          after: [serves, led]
          hand: ['Start the controller:', { use: start }]
      - do: keep
        on: controllers
        requirement: CTL-UPG-09
        hand:
          - 'Back up the controller''s data to a new folder:'
          - { run: [mkdir, '{store}.kept'] }
          - { run: [cp, -a, '{store}/.', '{store}.kept/'] }
        rollback:
          do: set backup aside
          hand:
            - 'Rename the backup, so that another attempt can make its own:'
            - { run: [mv, -T, --backup=numbered, '{store}.kept', '{store}.rolled-back'] }
      - do: { clear: { except: [] } }
        on: controllers
        requirement: CTL-UPG-09
        before: [stopped]
        hand:
          - >-
            Empty {store}. If controllerStorePath is not set, the data is in the user's home folder: in DledgerController up
            to 5.1.4, and in DLedgerController from 5.2.0 on.
        rollback: { do: { copy: { from: kept } }, hand: ['Empty {store}, and restore the backup:', { run: [cp, -a, '{store}.kept/.', '{store}/'] }] }
      - do: { upgrade: to }
        on: controllers
        requirement: CTL-UPG-09
        hand: ['Switch {name} to the new release:', { use: new release }]
        rollback: { do: { upgrade: from }, hand: ['Switch {name} to the old release:', { use: old release }] }
      - do: start
        on: controllers
        requirement: CTL-UPG-09
        after: [serves, led, group unknown, acknowledged]
        hand:
          - 'Start the controller on the new release:'
          - { use: start }
          - 'Once the controllers have a leader, check that they list no brokers yet:'
          - { read: [mqadmin, getSyncStateSet, -a, '{address}', -b, '{group}'] }
        rollback: { do: stop, after: [stopped], hand: ['Stop the controller:', { use: stop }] }
  - title: Upgrade the broker group
    for: each group
    steps:
      - do: stop
        on: slaves
        requirement: CTL-UPG-15
        before: [online]
        after: [stopped]
        hand: ['Stop {name}:', { use: stop }]
        noReturn: Controllers on the new release do not recognize a broker that restarts on the old release.
      - do: { wait: not aligned }
        on: replicas
        requirement: CTL-UPG-15
        hand:
          - 'No action is needed. The master keeps accepting messages, so the slaves of {group} fall behind.'
      - do: stop
        on: master
        requirement: CTL-UPG-15
        before: [online]
        after: [stopped]
        hand: ['Stop {name}:', { use: stop }]
        noReturn: Controllers on the new release do not recognize a broker that restarts on the old release.
      - do: { delete: [epochFileCheckpoint, epochFileCheckpoint.bak] }
        on: replicas
        requirement: CTL-UPG-12
        before: [stopped]
        after: [no epoch file]
        hand:
          - >-
            Delete epochFileCheckpoint and epochFileCheckpoint.bak. If storePathEpochFile is not set, they are in ~/store up
            to 5.1.0, and in {store} from 5.1.1 on. Delete them in both places.
      - do: { upgrade: to }
        on: replicas
        requirement: CTL-UPG-11
        before: [stopped]
        hand: ['Switch {name} to the new release:', { use: new release }, 'Do not change the store folder of {name}, {store}.']
      - do: keep synchronous
        on: replicas
        requirement: CTL-BRK-19
        hand:
          - { use: change }
          - 'Without this change, a master on the new release can acknowledge messages that no slave has.'
      - do: start
        on: slaves
        requirement: CTL-UPG-15
        after: [serves, elected, acknowledged]
        hand: ['Start {name} first:', { use: start }]
        harm:
          unless: aligned
          what: >-
            A slave with a shorter log becomes master, and the messages that only the old master has are lost.
          counted: acknowledged messages
      - do: start
        on: master
        requirement: CTL-UPG-15
        after: [serves, in the SyncStateSet]
        hand: ['Start the old master:', { use: start }]
