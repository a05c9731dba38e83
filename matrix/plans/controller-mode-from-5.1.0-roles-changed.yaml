title: 'Wrong order, to show the loss: upgrade from 5.0.0 or 5.1.0 and start a slave first'
about: >-
  Controllers without data make the first broker the master. A slave that lags behind becomes master, and the messages
  that it does not have are lost. This plan only shows the loss.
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
      - do: stop
        on: slaves
        requirement: CTL-UPG-15
        before: [online]
        after: [stopped]
        hand: 'On {host}, stop {name}: {stop}'
        noReturn: Controllers of the new release do not know brokers of the old one that start again.
      - do: { wait: not aligned }
        on: replicas
        requirement: CTL-UPG-15
        hand: Nothing is to be done. The master goes on taking messages, which the slaves of {group} lack from now on.
      - do: stop
        on: master
        requirement: CTL-UPG-15
        before: [online]
        after: [stopped]
        hand: 'On {host}, stop {name}: {stop}'
        noReturn: Controllers of the new release do not know brokers of the old one that start again.
      - do: { delete: [epochFileCheckpoint, epochFileCheckpoint.bak] }
        on: replicas
        requirement: CTL-UPG-12
        before: [stopped]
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
        on: slaves
        requirement: CTL-UPG-15
        after: [serves, elected, acknowledged]
        hand: >-
          On {host}, start {name} first: {start}
        harm:
          unless: aligned
          what: >-
            A slave with a shorter log becomes master, and what only the old master has is lost.
          counted: acknowledged messages
      - do: start
        on: master
        requirement: CTL-UPG-15
        after: [serves, in the SyncStateSet]
        hand: >-
          On {host}, start the old master: {start}
