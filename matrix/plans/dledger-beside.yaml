title: Replace DLedger groups with new groups in controller mode
about: >-
  New groups in controller mode take over the traffic. The old groups stop when all their messages are consumed, and are
  retired with their data.
goal: controller-mode
rank: 6
takeIf: you have machines for new groups, and writes must not stop
outage: none; the new group accepts writes before the old one refuses them
requirements: [CTL-UPG-05, CTL-UPG-07]
from: '<5.0.0'
to: '>=5.1.1'
start:
  namesrv: to
  controller: to
  broker: from
  roles: dledger
  controllers: apart
  replicasLeast: 3
  groupsJoin: true
stages:
  - title: Start a new group alongside the old one
    for: each group
    steps:
      - do: { copy: { from: old master, only: [config/topics.json, config/subscriptionGroup.json] } }
        on: joining brokers
        requirement: CTL-UPG-07
        after: [topics known]
        hand:
          - 'Copy config/topics.json and config/subscriptionGroup.json from {master.name} ({master.store}) to {store}/config.'
        rollback: { do: { clear: { except: [] } }, hand: ['Empty {store}.'] }
      - do: keep synchronous
        on: joining brokers
        requirement: CTL-BRK-14
        hand: [{ use: change }, 'This makes replication in the new group synchronous, as it is in the DLedger group.']
        rollback:
          do: { restore: [allAckInSyncStateSet, minInSyncReplicas] }
          hand: [{ use: undo }]
      - do: start
        on: first joining broker
        requirement: CTL-UPG-07
        before: [no learner]
        after: [serves, online]
        hand:
          - 'Start {name} under its new broker name, before the other brokers of its group:'
          - { use: start }
          - 'It becomes the master, so it must not have asyncLearner=true.'
        noReturn: The new group accepts messages from now on. To remove it, first drain it in the way this plan drains the old group.
      - do: start
        on: joining brokers
        requirement: CTL-UPG-07
        after: [serves, in the SyncStateSet, online, acknowledged]
        hand: ['Start {name} under its new broker name:', { use: start }]
  - title: Drain and stop the old group
    for: each group
    steps:
      - do: forbid writes
        on: replicas
        requirement: CTL-UPG-07
        before: [online]
        after: [writes forbidden]
        hand:
          - { use: back up conf }
          - 'Forbid writes to {name}, since any replica can become the leader:'
          - { run: [mqadmin, updateBrokerConfig, -b, '{address}', -k, brokerPermission, -v, '4'] }
        rollback:
          do: allow writes
          hand:
            - 'Allow writes to {name}:'
            - { run: [mqadmin, updateBrokerConfig, -b, '{address}', -k, brokerPermission, -v, '6'] }
            - { use: restore conf }
      - do: { wait: not written }
        on: replicas
        requirement: CTL-UPG-07
        hand:
          - >-
            Wait until commitLogMaxOffset has not changed for a minute, because sends that are already in flight are still
            acknowledged:
          - { read: [mqadmin, brokerStatus, -b, '{address}'] }
      - do: { wait: nothing pending }
        on: replicas
        requirement: CTL-UPG-07
        after: [nothing pending]
        hand:
          - >-
            Wait until the master of {group} has delivered its delayed messages and retries, and has no open transaction. No backlog
            includes them, and they can take 2 hours with the default messageDelayLevel.
      - do: { wait: drained }
        on: replicas
        requirement: CTL-UPG-07
        hand:
          - >-
            Wait until no consumer group has a backlog on {name}, or until its oldest message is older than any consumer needs:
          - { read: [mqadmin, brokerConsumeStats, -b, '{address}'] }
      - do: stop
        on: replicas
        requirement: CTL-UPG-07
        before: [nothing pending, drained]
        after: [stopped]
        hand: ['Stop {name}:', { use: stop }]
        rollback:
          do: start
          after: [serves]
          hand: ['Start {name}:', { use: start }]
