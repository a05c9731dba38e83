# yaml-language-server: $schema=../../docs/schemas/plan.schema.json
title: Empty the DLedger groups, one by one, and restart them in controller mode
about: >-
  Only a DLedger broker can read a DLedger log. Each group is drained, emptied except for its topics and consumer groups, and
  started again. The other groups take the traffic meanwhile.
goal: controller-mode
rank: 7
takeIf: the old messages can be deleted once they are consumed
outage: each group refuses writes until it is drained, emptied and restarted, which takes as long as its longest pending delay; the other groups stay available
requirements: [CTL-UPG-05, CTL-UPG-06]
from: '<5.0.0'
to: '>=5.1.1'
start: { namesrv: to, controller: to, broker: from, roles: dledger, controllers: apart, replicasLeast: 3 }
steps:
  - title: Move the broker group to controller mode
    for: each group
    steps:
      - forbid writes: replicas
      - { wait: not written, on: replicas }
      - wait: nothing pending
      - wait: drained
      - wait: topics known
      - stop: replicas
      - clear: { except: [config/topics.json, config/subscriptionGroup.json] }
        on: replicas
        after: [log empty, topics known]
        hand:
          - 'Back up the store to a new folder:'
          - { run: [mkdir, '{store}.kept'] }
          - { run: [cp, -a, '{store}/.', '{store}.kept/'] }
          - Then remove everything in {store} except config/topics.json and config/subscriptionGroup.json.
        noReturn: The group's messages are deleted. They have been delivered and consumed, and remain only in the backup.
      - upgrade: replicas
      - { unset: [enableDLegerCommitLog, dLegerGroup, dLegerPeers, dLegerSelfId], on: replicas }
      - { set: { enableControllerMode: true, controllerAddr: '{controllers}' }, on: replicas }
      - keep synchronous: replicas
      - { set: { brokerPermission: 6 }, on: replicas }
      - start: master
      - { start: slaves, before: [] }
