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
start:
  namesrv: to
  controller: to
  broker: from
  roles: dledger
  controllers: apart
  replicasLeast: 3
stages:
  - title: Move the broker group to controller mode
    for: each group
    steps:
      - do: forbid writes
        on: replicas
        requirement: CTL-UPG-06
        before: [online]
        after: [writes forbidden]
        hand:
          - { use: back up conf }
          - 'Forbid writes to {name}, since any replica can become the leader:'
          - { run: [mqadmin, updateBrokerConfig, -b, '{address}', -k, brokerPermission, -v, '4'] }
          - { use: restore conf }
          - { use: keep writes forbidden }
        rollback:
          do: allow writes
          hand: [{ use: allow writes }]
      - do: { wait: not written }
        on: replicas
        requirement: CTL-UPG-06
        hand:
          - >-
            Wait until commitLogMaxOffset has not changed for a minute, because sends that are already in flight are still
            acknowledged:
          - { read: [mqadmin, brokerStatus, -b, '{address}'] }
      - do: { wait: nothing pending }
        on: replicas
        requirement: CTL-UPG-06
        after: [nothing pending]
        hand:
          - >-
            Wait until the master of {group} has delivered its delayed messages and retries, and has no open transaction. No backlog
            includes them, and they can take 2 hours with the default messageDelayLevel.
      - do: { wait: drained }
        on: replicas
        requirement: CTL-UPG-06
        hand:
          - >-
            Wait until no consumer group has a backlog on {name}, or until its oldest message is older than any consumer needs:
          - { read: [mqadmin, brokerConsumeStats, -b, '{address}'] }
      - do: { wait: topics known }
        on: replicas
        requirement: CTL-UPG-06
        hand:
          - >-
            Wait until {store}/config/topics.json and subscriptionGroup.json list every topic and consumer group. A slave
            copies them from its master every 10 s.
      - do: stop
        on: replicas
        requirement: CTL-UPG-06
        before: [nothing pending, drained]
        after: [stopped]
        hand: ['Stop {name}:', { use: stop }]
        rollback:
          do: start
          after: [serves]
          hand: ['Start {name}:', { use: start }]
      - do: { clear: { except: [config/topics.json, config/subscriptionGroup.json] } }
        on: replicas
        requirement: CTL-UPG-06
        before: [stopped]
        after: [log empty, topics known]
        hand:
          - 'Back up the store to a new folder:'
          - { run: [mkdir, '{store}.kept'] }
          - { run: [cp, -a, '{store}/.', '{store}.kept/'] }
          - 'Then remove everything in {store} except config/topics.json and config/subscriptionGroup.json.'
        noReturn: The group's messages are deleted. They have been delivered and consumed, and remain only in the backup.
      - do: { upgrade: to }
        on: replicas
        requirement: CTL-UPG-06
        before: [stopped]
        hand: ['Switch {name} to the new release:', { use: new release }]
        rollback: { do: { upgrade: from }, hand: ['Switch {name} to the old release:', { use: old release }] }
      - do: { unset: [enableDLegerCommitLog, dLegerGroup, dLegerPeers, dLegerSelfId] }
        on: replicas
        requirement: CTL-UPG-06
        hand: [{ use: change }, 'DLedger mode and controller mode cannot both be enabled.']
        rollback:
          do: { restore: [enableDLegerCommitLog, dLegerGroup, dLegerPeers, dLegerSelfId] }
          hand: [{ use: undo }]
      - do: { set: { enableControllerMode: true, controllerAddr: '{controllers}' } }
        on: replicas
        requirement: CTL-BRK-02
        hand: [{ use: change }]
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
      - do: { set: { brokerPermission: 6 } }
        on: replicas
        requirement: CTL-UPG-06
        hand: [{ use: change }]
      - do: start
        on: master
        requirement: CTL-UPG-06
        before: [no learner]
        after: [serves, elected, acknowledged]
        hand: ['Start {name}:', { use: start }]
      - do: start
        on: slaves
        requirement: CTL-UPG-06
        after: [serves, in the SyncStateSet, online]
        hand: ['Start {name}:', { use: start }]
