title: Move DLedger groups to controller mode with their messages
about: >-
  Each group stops, its stores are converted, and the same brokers start under controllers with every message in its queue at
  its offset. The old stores stay beside the new ones. The other groups take the traffic meanwhile.
goal: controller-mode
rank: 5
outage: each group refuses writes while its stores are converted and its brokers restart; the other groups go on
requirements: [CTL-UPG-03, CTL-UPG-05]
from: '>=4.5.0'
to: '>=5.1.1'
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
        hand: >-
          Create and change no topic and no consumer group from now on. Wait until config/topics.json and subscriptionGroup.json in
          {store} name all of them: replicas copy them from their master every 10 s.
      - do: forbid writes
        on: replicas
        requirement: CTL-UPG-03
        before: [online]
        after: [writes forbidden]
        hand: >-
          Keep a copy of {conf}: the broker writes all its keys into it. Then
          mqadmin updateBrokerConfig -b {address} -k brokerPermission -v 4, for every replica: any of them can lead.
        rollback:
          do: allow writes
          hand: mqadmin updateBrokerConfig -b {address} -k brokerPermission -v 6. Then put the copy of {conf} back.
      - do: stop
        on: replicas
        requirement: CTL-UPG-03
        before: [data in DLedger form]
        after: [stopped]
        hand: 'On {host}, stop {name}: {stop}'
        rollback:
          do: start
          after: [serves]
          hand: 'On {host}, start {name}: {start}'
      - do: { upgrade: to }
        on: replicas
        requirement: CTL-UPG-03
        before: [stopped]
        hand: On {host}, {install}.
        rollback: { do: { upgrade: from }, hand: 'On {host}, {leave}.' }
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
        hand: 'On {host}, {change}.'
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
          hand: 'On {host}, {undo}'
      - do:
          set:
            enableControllerMode: true
            controllerAddr: '{controllers}'
            brokerPermission: 4
        on: replicas
        requirement: CTL-BRK-02
        hand: >-
          On {host}, {change}. brokerPermission=4 stays until the last step: without new messages there is a way back.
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
      - do: { check: data in DLedger form }
        on: replicas
        requirement: CTL-UPG-05
        before: [stopped]
        hand: >-
          On {host}, describe the log: {convert} {store} --line > {name}.txt. Bring the lines of all replicas of {group} to every
          one of their hosts, in one file group.txt.
      - do: convert
        on: replicas
        requirement: CTL-UPG-05
        before: [stopped]
        after: [no DLedger data, topics known]
        hand: >-
          On {host}, convert the store: {convert} {store} --to {store}-converted --conf {conf} --members {replicas} --lines group.txt.
          If it ends with exit code 0, the new store takes the place of the old one: mv {store} {store}-dledger && mv
          {store}-converted {store}. Where the command names another place for the commit log, keep what is there, and move
          the new log there: a broker without its log deletes all queues.
        rollback:
          do: unconvert
          after: [data in DLedger form]
          hand: >-
            On {host}, put the old store back: mv {store} {store}-converted && mv {store}-dledger {store}. Put back a
            commit log, too, that you kept elsewhere.
      - do: start
        on: master
        requirement: CTL-UPG-13
        before: [no learner]
        after: [serves, elected]
        hand: >-
          On {host}, start {name}: {start}. If the conversion named another broker to start first, start
          that one instead. Go on when mqadmin getSyncStateSet -a {controller} -b {group} names a master.
        rollback: { do: stop, after: [stopped], hand: 'On {host}, stop {name}: {stop}' }
      - do: start
        on: slaves
        requirement: CTL-UPG-14
        before: [master elected]
        after: [serves, in the SyncStateSet, online]
        hand: 'On {host}, start {name}: {start}'
        rollback: { do: stop, after: [stopped], hand: 'On {host}, stop {name}: {stop}' }
      - do: allow writes
        on: replicas
        requirement: CTL-UPG-03
        before: [online]
        after: [acknowledged]
        hand: >-
          First look whether consumers go on where they were: mqadmin consumerProgress -n '{namesrvs}' -g GROUP. Then
          mqadmin updateBrokerConfig -b {address} -k brokerPermission -v 6, for every replica. See that {conf} has brokerPermission=6,
          too: not every broker can write into its file.
        noReturn: >-
          New messages are only in the new stores. Whoever goes back to the old ones loses these messages, and consumers get again
          what they read since the group stopped.
