title: Move master/slave groups to controller mode with slaves that lag behind, the master first
about: >-
  Writes go on until the master stops, so it has messages that its slaves do not have. It starts first, and nothing is
  lost. Slaves of Apache releases up to 5.5.0 do not join with a log that is shorter than their master's: empty their
  stores before they start.
goal: controller-mode
rank: 5
takeIf: NameServers and controllers run the new release already, and writes may stop only while the master restarts
outage: each group refuses writes while its master restarts; the other groups go on
requirements: [CTL-UPG-04]
from: '<5.0.0'
to: '>=5.1.1'
start:
  namesrv: to
  controller: to
  broker: from
  roles: fixed
  controllers: apart
  replicasLeast: 2
stages:
  - title: Move the broker group to controller mode
    for: each group
    steps:
      - do: stop
        on: slaves
        requirement: CTL-UPG-04
        before: [online]
        after: [stopped]
        hand: 'On {host}, stop {name}: {stop}'
        rollback:
          do: start
          after: [serves, online]
          hand: 'On {host}, start {name}: {start}'
      - do: { wait: not aligned }
        on: replicas
        requirement: CTL-UPG-04
        hand: Nothing is to be done. The master goes on taking messages, which the slaves of {group} lack from now on.
      - do: stop
        on: master
        requirement: CTL-UPG-04
        after: [stopped]
        hand: 'On {host}, stop {name}: {stop}'
        rollback:
          do: start
          after: [serves, acknowledged]
          hand: 'On {host}, start {name}: {start}'
      - do: { upgrade: to }
        on: replicas
        requirement: CTL-UPG-04
        before: [stopped]
        hand: On {host}, {install}. The store {store} stays where it is.
        rollback: { do: { upgrade: from }, hand: 'On {host}, {leave}.' }
      - do: { set: { enableControllerMode: true, controllerAddr: '{controllers}' } }
        on: replicas
        requirement: CTL-BRK-02
        hand: 'On {host}, {change}'
        rollback:
          do: { restore: [enableControllerMode, controllerAddr] }
          hand: 'On {host}, {undo}'
      - do: { unset: [brokerRole, brokerId] }
        on: replicas
        requirement: CTL-UPG-04
        hand: On {host}, {change}. Controllers give roles and ids from now on.
        rollback:
          do: { restore: [brokerRole, brokerId] }
          hand: 'On {host}, {undo}'
      - do: keep synchronous
        on: replicas
        requirement: CTL-BRK-14
        hand: >-
          On {host}, {change}. This keeps the group synchronous: SYNC_MASTER has no effect in controller mode.
        rollback:
          do: { restore: [allAckInSyncStateSet, minInSyncReplicas] }
          hand: 'On {host}, {undo}'
      - do: start
        on: master
        requirement: CTL-UPG-04
        before: [no learner]
        after: [serves, elected, acknowledged]
        hand: >-
          On {host}, start the old master first: {start}. Go on when
          mqadmin getSyncStateSet -a {controller} -b {group} names {address} as master.
        rollback: { do: stop, after: [stopped], hand: 'On {host}, stop {name}: {stop}' }
      - do: start
        on: slaves
        requirement: CTL-UPG-04
        before: [master elected]
        after: [serves, in the SyncStateSet, online]
        hand: >-
          On {host}, start {name}: {start}. It has caught up when
          mqadmin getSyncStateSet -a {controller} -b {group} lists it as in sync.
        rollback: { do: stop, after: [stopped], hand: 'On {host}, stop {name}: {stop}' }
