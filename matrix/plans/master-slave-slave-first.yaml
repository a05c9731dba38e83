# yaml-language-server: $schema=../../docs/schemas/plan.schema.json
title: 'Wrong order, to show the loss: a slave that lags behind starts before the old master'
about: >-
  Controllers elect the first broker of a group that starts. A slave that lags behind becomes master, and the messages that
  only the old master has are lost. This plan only shows the loss.
requirements: [CTL-UPG-04]
from: '<5.0.0'
to: '>=5.1.1'
start: { namesrv: to, controller: to, broker: from, roles: fixed, controllers: apart, replicasLeast: 2 }
steps:
  - title: Move the broker group to controller mode
    for: each group
    steps:
      - stop: slaves
      - wait: not aligned
      - stop: master
      - upgrade: replicas
      - { set: { enableControllerMode: true, controllerAddr: '{controllers}' }, on: replicas }
      - { unset: [brokerRole, brokerId], on: replicas }
      - keep synchronous: replicas
      - start: slaves
        before: [stopped]
        after: [serves, elected, acknowledged]
        harm:
          unless: aligned
          what: A slave with a shorter log becomes master, and the messages that only the old master has are lost.
          counted: acknowledged messages
      - { start: master, before: [], after: [serves, in the SyncStateSet] }
