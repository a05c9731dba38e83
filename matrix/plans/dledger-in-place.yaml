# yaml-language-server: $schema=../../docs/schemas/plan.schema.json
title: 'Unsupported, to show why it fails: open a DLedger store with a plain broker'
about: >-
  Only a DLedger broker can read a DLedger log. A plain broker finds no messages in such a store, and may delete its consume
  queues. This plan only shows what happens.
requirements: [CTL-UPG-05]
from: '<5.0.0'
to: '>=5.1.1'
start: { namesrv: to, controller: to, broker: from, roles: dledger, controllers: apart, replicasLeast: 3 }
steps:
  - title: Move the broker group to controller mode
    for: each group
    steps:
      - { stop: replicas, before: [] }
      - upgrade: replicas
      - { unset: [enableDLegerCommitLog, dLegerGroup, dLegerPeers, dLegerSelfId], on: replicas }
      - { set: { enableControllerMode: true, controllerAddr: '{controllers}' }, on: replicas }
      - keep synchronous: replicas
      - start: replicas
        before: [data in DLedger form]
        after: [does not serve]
        note: It must refuse the store.
        rollback: none
        harm:
          unless: no DLedger data
          what: A plain broker does not read a DLedger log. It starts with an empty log, and deletes the consume queues.
          counted: acknowledged messages
