# yaml-language-server: $schema=../../docs/schemas/plan.schema.json
title: Move DLedger groups to controller mode with their messages
about: >-
  Each group stops, its stores are converted, and the same brokers start in controller mode. Every message keeps its queue
  and offset. The old stores are kept next to the new ones. The other groups take the traffic meanwhile.
goal: controller-mode
rank: 5
outage: each group refuses writes while its stores are converted and its brokers restart; the other groups stay available
requirements: [CTL-UPG-03, CTL-UPG-05]
from: '>=4.5.0'
to: '>=5.1.1'
mayKeepRelease: true
start: { namesrv: to, controller: to, broker: from, roles: dledger, controllers: anywhere }
steps:
  - title: Move the broker group to controller mode
    for: each group
    steps:
      - { wait: topics known, note: 'From now on, do not create or change any topic or consumer group.' }
      - forbid writes: replicas
        note:
          - 'Save the consumer offsets of {name}. You will compare them before you allow writes again:'
          - { read: [mqadmin, brokerConsumeStats, -b, '{address}'] }
      - { stop: replicas, before: [data in DLedger form] }
      - upgrade: replicas
      - unset: [enableDLegerCommitLog, dLegerGroup, dLegerPeers, dLegerSelfId, preferredLeaderId, isEnableBatchPush, storePathDLedgerCommitLog, brokerRole, brokerId]
        on: replicas
      - set: { enableControllerMode: true, controllerAddr: '{controllers}', brokerPermission: 4 }
        on: replicas
        note: Keep brokerPermission=4 until the last step. Rollback is possible as long as no new messages are written.
      - keep synchronous: replicas
      - check: data in DLedger form
        before: [stopped]
        hand:
          - 'Write a one-line summary of the log:'
          - { run: [switchlab, convert, '{store}', --line], output: '{name}.txt' }
          - Collect the summary lines of all replicas of {group} in one file, group.txt, and copy it to each of their hosts.
      - convert: replicas
      - { start: master, note: 'If the conversion told you to start another broker first, start that one instead.' }
      - start: slaves
      - allow writes: replicas
        before: [online]
        hand:
          - 'Check that {name} lists every row that you saved when you forbade writes, with a Consumer Offset that is at least as high:'
          - { read: [mqadmin, brokerConsumeStats, -b, '{address}'] }
          - { use: allow writes }
          - Check that {conf} no longer has brokerPermission=4.
        noReturn: >-
          New messages are only in the new stores. A rollback to the old stores loses these messages, and consumers receive
          again what they have read since the group stopped.
