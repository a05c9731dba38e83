# yaml-language-server: $schema=../../docs/schemas/plan.schema.json
title: 'Wrong order, to show the loss: upgrade from 5.0.0 or 5.1.0 and start a slave first'
about: >-
  Controllers without data elect the first broker that starts. A slave that lags behind becomes master, and the messages that
  it does not have are lost. This plan only shows the loss.
requirements: [CTL-UPG-15]
from: '>=5.0.0 <5.1.1'
to: '>=5.1.1'
start: { namesrv: to, controller: from, broker: from, roles: elected, controllers: apart, replicasLeast: 2 }
steps:
  - title: Start new controllers without old data
    for: once
    steps:
      - { stop: controllers, note: 'The brokers keep running, but failover is not possible from now on.' }
      - keep: controllers
      - { clear: { except: [] }, on: controllers }
      - upgrade: controllers
      - { start: controllers, after: [serves, led, group unknown, acknowledged] }
  - title: Upgrade the broker group
    for: each group
    steps:
      - stop: slaves
        noReturn: &unknown Controllers on the new release do not recognize a broker that restarts on the old release.
      - wait: not aligned
      - { stop: master, before: [online], noReturn: *unknown }
      - delete: [epochFileCheckpoint, epochFileCheckpoint.bak]
        on: replicas
        after: [no epoch file]
        note: If storePathEpochFile is not set, they are in ~/store up to 5.1.0. Delete them there too.
      - upgrade: replicas
      - keep synchronous: replicas
      - start: slaves
        before: []
        after: [serves, elected, acknowledged]
        harm:
          unless: aligned
          what: A slave with a shorter log becomes master, and the messages that only the old master has are lost.
          counted: acknowledged messages
      - { start: master, before: [], after: [serves, in the SyncStateSet] }
