title: Upgrade a cluster in controller mode from 5.0.0 or 5.1.0, with slaves fully caught up
about: >-
  Controllers of 5.1.1 and later cannot read the data of older ones. New controllers start without data while the
  brokers go on. Then each group refuses writes until its slaves have caught up, stops, and starts again with the new
  release, the old master first.
goal: new-release
rank: 1
outage: each group refuses writes until its slaves have caught up and its master has restarted; the other groups go on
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
        hand: 'On {host}, stop the controller: {stop}. Brokers go on, and cannot switch from now on.'
        rollback:
          do: start
          after: [serves, led]
          hand: 'On {host}, start the controller: {start}'
      - do: keep
        on: controllers
        requirement: CTL-UPG-09
        hand: 'On {host}, keep the data of the controller in an empty folder: mkdir -p {store}.kept && cp -a {store}/. {store}.kept/'
      - do: { clear: { except: [] } }
        on: controllers
        requirement: CTL-UPG-09
        before: [stopped]
        hand: >-
          On {host}, empty {store}. Without controllerStorePath that is DledgerController in the home folder up to 5.1.4, and
          DLedgerController from 5.2.0 on.
        rollback: { do: { copy: { from: kept } }, hand: 'On {host}, empty {store} and put the kept data back: cp -a {store}.kept/. {store}/' }
      - do: { upgrade: to }
        on: controllers
        requirement: CTL-UPG-09
        hand: On {host}, {install}. Keep {conf} as it is.
        rollback: { do: { upgrade: from }, hand: 'On {host}, {leave}.' }
      - do: start
        on: controllers
        requirement: CTL-UPG-09
        after: [serves, led, group unknown, acknowledged]
        hand: >-
          On {host}, start the controller of the new release: {start}.
          mqadmin getSyncStateSet -a {address} -b BROKER must know no broker yet.
        rollback: { do: stop, after: [stopped], hand: 'On {host}, stop the controller: {stop}' }
  - title: Upgrade the broker group
    for: each group
    steps:
      - do: forbid writes
        on: master
        requirement: CTL-UPG-03
        before: [online]
        after: [writes forbidden]
        hand: >-
          Keep a copy of {conf}: the broker writes all its keys into it. Then
          mqadmin updateBrokerConfig -b {address} -k brokerPermission -v 4. Producers leave {group} within 30 s, as they hear
          new routes.
        rollback:
          do: allow writes
          after: [acknowledged]
          hand: mqadmin updateBrokerConfig -b {address} -k brokerPermission -v 6. Then put the copy of {conf} back.
      - do: { wait: not written }
        on: master
        requirement: CTL-UPG-03
        hand: Wait until commitLogMaxOffset in mqadmin brokerStatus -b {address} has stood still for a minute.
      - do: { wait: aligned }
        on: replicas
        requirement: CTL-UPG-03
        hand: Wait until mqadmin brokerStatus -b {address} shows the same commitLogMaxOffset for every replica of {group}.
        rollback:
          do: { wait: aligned }
          hand: Wait until mqadmin brokerStatus -b {address} shows the same commitLogMaxOffset for every replica of {group} again.
      - do: stop
        on: slaves
        requirement: CTL-UPG-11
        before: [online, aligned]
        after: [stopped]
        hand: 'On {host}, stop {name}: {stop}'
        noReturn: Controllers of the new release do not know brokers of the old one that start again.
      - do: stop
        on: master
        requirement: CTL-UPG-11
        before: [online]
        after: [stopped]
        hand: 'On {host}, stop {name}: {stop}'
        noReturn: Controllers of the new release do not know brokers of the old one that start again.
      - do: { delete: [epochFileCheckpoint, epochFileCheckpoint.bak] }
        on: replicas
        requirement: CTL-UPG-12
        before: [stopped, aligned]
        after: [no epoch file]
        hand: >-
          On {host}, delete epochFileCheckpoint and epochFileCheckpoint.bak. Without storePathEpochFile they are in
          store below the home folder up to 5.1.0, and in {store} from 5.1.1 on: delete both.
      - do: { upgrade: to }
        on: replicas
        requirement: CTL-UPG-11
        before: [stopped]
        hand: On {host}, {install}. The store {store} stays where it is.
      - do: keep synchronous
        on: replicas
        requirement: CTL-BRK-19
        hand: >-
          On {host}, {change}. Without it, a master of the new release can acknowledge messages that no slave has.
      - do: start
        on: master
        requirement: CTL-UPG-13
        before: [no learner]
        after: [serves, elected]
        hand: >-
          On {host}, start the old master first: {start}. Go on when
          mqadmin getSyncStateSet -a {controller} -b {group} names {address} as master.
      - do: start
        on: slaves
        requirement: CTL-UPG-14
        before: [master elected]
        after: [serves, in the SyncStateSet, online]
        hand: >-
          On {host}, start {name}: {start}
      - do: allow writes
        on: master
        requirement: CTL-UPG-03
        after: [acknowledged]
        hand: mqadmin updateBrokerConfig -b {address} -k brokerPermission -v 6
        rollback:
          do: forbid writes
          after: [writes forbidden]
          hand: mqadmin updateBrokerConfig -b {address} -k brokerPermission -v 4
