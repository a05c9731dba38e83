title: Empty the DLedger groups, one by one, and restart them under controllers
about: >-
  No other broker can read the log of a DLedger broker. Each group is consumed, emptied except for its topics and
  consumer groups, and started again. The other groups take the traffic meanwhile.
goal: controller-mode
rank: 7
takeIf: the old messages may go once they are consumed
outage: each group refuses writes until it is consumed, emptied and restarted; the other groups go on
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
        hand: >-
          Keep a copy of {conf}: the broker writes all its keys into it. Then
          mqadmin updateBrokerConfig -b {address} -k brokerPermission -v 4, for every replica: any of them can lead.
        rollback:
          do: allow writes
          hand: mqadmin updateBrokerConfig -b {address} -k brokerPermission -v 6. Then put the copy of {conf} back.
      - do: { wait: not written }
        on: replicas
        requirement: CTL-UPG-06
        hand: >-
          Wait until commitLogMaxOffset in mqadmin brokerStatus -b {address} has stood still for a minute: a send that was
          under way when writes were forbidden is still acknowledged.
      - do: { wait: drained }
        on: replicas
        requirement: CTL-UPG-06
        hand: >-
          Wait until mqadmin consumerProgress -n '{namesrvs}' -g GROUP shows no difference for {group}, for every consumer
          group, or until the oldest message is older than any consumer needs.
      - do: { wait: topics known }
        on: replicas
        requirement: CTL-UPG-06
        hand: >-
          Wait until {store}/config/topics.json and subscriptionGroup.json name every topic and consumer group: a slave copies
          them from its master every 10 s.
      - do: stop
        on: replicas
        requirement: CTL-UPG-06
        after: [stopped]
        hand: 'On {host}, stop {name}: {stop}'
        rollback:
          do: start
          after: [serves]
          hand: 'On {host}, start {name}: {start}'
      - do: { clear: { except: [config/topics.json, config/subscriptionGroup.json] } }
        on: replicas
        requirement: CTL-UPG-06
        before: [stopped]
        after: [log empty, topics known]
        hand: On {host}, remove everything below {store} but config/topics.json and config/subscriptionGroup.json.
        noReturn: The messages of the group are gone. They were consumed, but can be read no more.
      - do: { upgrade: to }
        on: replicas
        requirement: CTL-UPG-06
        before: [stopped]
        hand: On {host}, {install}.
        rollback: { do: { upgrade: from }, hand: 'On {host}, {leave}.' }
      - do: { unset: [enableDLegerCommitLog, dLegerGroup, dLegerPeers, dLegerSelfId] }
        on: replicas
        requirement: CTL-UPG-06
        hand: On {host}, {change}. The two modes exclude each other.
        rollback:
          do: { restore: [enableDLegerCommitLog, dLegerGroup, dLegerPeers, dLegerSelfId] }
          hand: 'On {host}, {undo}'
      - do: { set: { enableControllerMode: true, controllerAddr: '{controllers}' } }
        on: replicas
        requirement: CTL-BRK-02
        hand: 'On {host}, {change}'
        rollback:
          do: { restore: [enableControllerMode, controllerAddr] }
          hand: 'On {host}, {undo}'
      - do: keep synchronous
        on: replicas
        requirement: CTL-BRK-14
        hand: >-
          On {host}, {change}. This keeps the group synchronous, as it was with DLedger.
        rollback:
          do: { restore: [allAckInSyncStateSet, minInSyncReplicas] }
          hand: 'On {host}, {undo}'
      - do: { set: { brokerPermission: 6 } }
        on: replicas
        requirement: CTL-UPG-06
        hand: 'On {host}, {change}'
      - do: start
        on: master
        requirement: CTL-UPG-06
        before: [no learner]
        after: [serves, elected, acknowledged]
        hand: 'On {host}, start {name}: {start}'
      - do: start
        on: slaves
        requirement: CTL-UPG-06
        after: [serves, in the SyncStateSet, online]
        hand: 'On {host}, start {name}: {start}'
