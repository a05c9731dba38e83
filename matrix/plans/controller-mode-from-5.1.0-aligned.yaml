title: Upgrade a cluster in controller mode from 5.0.0 or 5.1.0, with slaves fully caught up
about: >-
  Controllers on 5.1.1 and later cannot read the data of older controllers. The new controllers start without data while the
  brokers keep running. Then each group refuses writes until its slaves have caught up, stops, and starts again with the new
  release, the old master first.
goal: new-release
rank: 1
outage: each group refuses writes until its slaves have caught up and its master has restarted; the other groups stay available
requirements: [CTL-UPG-09, CTL-UPG-10, CTL-UPG-11, CTL-UPG-12, CTL-UPG-13, CTL-UPG-14]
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
      - do: forbid writes
        on: master
        requirement: CTL-UPG-03
        before: [online]
        after: [writes forbidden]
        hand:
          - { use: back up conf }
          - 'Forbid writes to {name}:'
          - { run: [mqadmin, updateBrokerConfig, -b, '{address}', -k, brokerPermission, -v, '4'] }
          - { use: restore conf }
          - { use: keep writes forbidden }
          - 'Producers stop sending to {group} within 30 s, when they refresh their routes.'
        rollback:
          do: allow writes
          after: [acknowledged]
          hand: [{ use: allow writes }]
      - do: { wait: not written }
        on: master
        requirement: CTL-UPG-03
        hand:
          - >-
            Wait until commitLogMaxOffset has not changed for a minute. Sends that are already in flight are still acknowledged,
            and delayed messages are appended when they fall due, so the wait can last as long as your longest delay:
          - { read: [mqadmin, brokerStatus, -b, '{address}'] }
      - do: { wait: aligned }
        on: replicas
        requirement: CTL-UPG-03
        hand:
          - 'Wait until commitLogMaxOffset of {name} equals that of the other replicas of {group}:'
          - { read: [mqadmin, brokerStatus, -b, '{address}'] }
        rollback:
          do: { wait: aligned }
          hand:
            - 'Wait until commitLogMaxOffset of {name} equals that of the other replicas of {group}:'
            - { read: [mqadmin, brokerStatus, -b, '{address}'] }
      - do: stop
        on: slaves
        requirement: CTL-UPG-11
        before: [online, aligned]
        after: [stopped]
        hand: ['Stop {name}:', { use: stop }]
        noReturn: Controllers on the new release do not recognize a broker that restarts on the old release.
      - do: stop
        on: master
        requirement: CTL-UPG-11
        before: [online]
        after: [stopped]
        hand: ['Stop {name}:', { use: stop }]
        noReturn: Controllers on the new release do not recognize a broker that restarts on the old release.
      - do: { delete: [epochFileCheckpoint, epochFileCheckpoint.bak] }
        on: replicas
        requirement: CTL-UPG-12
        before: [stopped, aligned]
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
        on: master
        requirement: CTL-UPG-13
        before: [no learner]
        after: [serves, elected]
        hand: ['Start the old master first:', { use: start }]
      - do: start
        on: slaves
        requirement: CTL-UPG-14
        before: [master elected]
        after: [serves, in the SyncStateSet, online]
        hand: ['Start {name}:', { use: start }]
      - do: allow writes
        on: master
        requirement: CTL-UPG-03
        after: [acknowledged]
        hand: [{ use: allow writes }]
        rollback:
          do: forbid writes
          after: [writes forbidden]
          hand: [{ use: forbid writes }]
