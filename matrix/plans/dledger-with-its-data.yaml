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
start:
  namesrv: to
  controller: to
  broker: from
  roles: dledger
  controllers: anywhere
stages:
  - title: Move the broker group to controller mode
    for: each group
    steps:
      - do: { wait: topics known }
        on: replicas
        requirement: CTL-UPG-05
        hand:
          - >-
            From now on, do not create or change any topic or consumer group. Wait until config/topics.json and
            subscriptionGroup.json in {store} list all of them. Replicas copy them from their master every 10 s.
      - do: forbid writes
        on: replicas
        requirement: CTL-UPG-03
        before: [online]
        after: [writes forbidden]
        hand:
          - { use: back up conf }
          - 'Forbid writes to {name}, since any replica can become the leader:'
          - { run: [mqadmin, updateBrokerConfig, -b, '{address}', -k, brokerPermission, -v, '4'] }
          - { use: restore conf }
          - { use: keep writes forbidden }
          - 'Save the consumer offsets of {name}. You will compare them before you allow writes again:'
          - { read: [mqadmin, brokerConsumeStats, -b, '{address}'] }
        rollback:
          do: allow writes
          hand: [{ use: allow writes }]
      - do: stop
        on: replicas
        requirement: CTL-UPG-03
        before: [data in DLedger form]
        after: [stopped]
        hand: ['Stop {name}:', { use: stop }]
        rollback:
          do: start
          after: [serves]
          hand: ['Start {name}:', { use: start }]
      - do: { upgrade: to }
        on: replicas
        requirement: CTL-UPG-03
        before: [stopped]
        hand: ['Switch {name} to the new release:', { use: new release }]
        rollback: { do: { upgrade: from }, hand: ['Switch {name} to the old release:', { use: old release }] }
      - do:
          unset:
            - enableDLegerCommitLog
            - dLegerGroup
            - dLegerPeers
            - dLegerSelfId
            - preferredLeaderId
            - isEnableBatchPush
            - storePathDLedgerCommitLog
            - brokerRole
            - brokerId
        on: replicas
        requirement: CTL-UPG-05
        hand: [{ use: change }]
        rollback:
          do:
            restore:
              - enableDLegerCommitLog
              - dLegerGroup
              - dLegerPeers
              - dLegerSelfId
              - preferredLeaderId
              - isEnableBatchPush
              - storePathDLedgerCommitLog
              - brokerRole
              - brokerId
          hand: [{ use: undo }]
      - do:
          set:
            enableControllerMode: true
            controllerAddr: '{controllers}'
            brokerPermission: 4
        on: replicas
        requirement: CTL-BRK-02
        hand:
          - { use: change }
          - 'Keep brokerPermission=4 until the last step. Rollback is possible as long as no new messages are written.'
        rollback:
          do: { restore: [enableControllerMode, controllerAddr] }
          hand: [{ use: undo }]
      - do: keep synchronous
        on: replicas
        requirement: CTL-BRK-14
        hand: [{ use: change }, 'This keeps replication synchronous, as it was with DLedger.']
        rollback:
          do: { restore: [allAckInSyncStateSet, minInSyncReplicas] }
          hand: [{ use: undo }]
      - do: { check: data in DLedger form }
        on: replicas
        requirement: CTL-UPG-05
        before: [stopped]
        hand:
          - 'Write a one-line summary of the log:'
          - { run: [switchlab, convert, '{store}', --line], output: '{name}.txt' }
          - 'Collect the summary lines of all replicas of {group} in one file, group.txt, and copy it to each of their hosts.'
      - do: convert
        on: replicas
        requirement: CTL-UPG-05
        before: [stopped]
        after: [no DLedger data, topics known]
        hand:
          - 'Convert the store:'
          - { run: [switchlab, convert, '{store}', --to, '{store}-converted', --conf, '{conf}', --members, '{replicas}', --lines, group.txt] }
          - 'Only if that command exited with code 0, replace the old store with the new one:'
          - { run: [mv, '{store}', '{store}-dledger'] }
          - { run: [mv, -T, '{store}-converted', '{store}'] }
          - >-
            If the conversion prints another location for the commit log, back up what is there, and move the new log to it.
            A broker that starts without its commit log deletes all consume queues.
        rollback:
          do: unconvert
          after: [data in DLedger form]
          hand:
            - 'Put the old store back:'
            - { run: [mv, -T, '{store}', '{store}-converted'] }
            - { run: [mv, -T, '{store}-dledger', '{store}'] }
            - 'If you backed up a commit log from another location, restore it too.'
      - do: start
        on: master
        requirement: CTL-UPG-13
        before: [no learner]
        after: [serves, elected]
        hand:
          - 'Start {name}:'
          - { use: start }
          - 'If the conversion told you to start another broker first, start that one instead.'
        rollback: { do: stop, after: [stopped], hand: ['Stop {name}:', { use: stop }] }
      - do: start
        on: slaves
        requirement: CTL-UPG-14
        before: [master elected]
        after: [serves, in the SyncStateSet, online]
        hand: ['Start {name}:', { use: start }]
        rollback: { do: stop, after: [stopped], hand: ['Stop {name}:', { use: stop }] }
      - do: allow writes
        on: replicas
        requirement: CTL-UPG-03
        before: [online]
        after: [acknowledged]
        hand:
          - >-
            Check that {name} lists every row that you saved when you forbade writes, with a Consumer Offset that is at least
            as high:
          - { read: [mqadmin, brokerConsumeStats, -b, '{address}'] }
          - { use: allow writes }
          - 'Check that {conf} no longer has brokerPermission=4.'
        noReturn: >-
          New messages are only in the new stores. A rollback to the old stores loses these messages, and consumers receive
          again what they have read since the group stopped.
