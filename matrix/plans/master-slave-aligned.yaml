title: Move master/slave groups to controller mode, with slaves fully caught up
about: >-
  Each group refuses writes until all replicas have the same log. Then its brokers stop, and start again under
  controllers with the data that they have. The other groups take the traffic meanwhile.
goal: controller-mode
rank: 3
takeIf: NameServers and controllers run the new release already
outage: each group refuses writes until its slaves have caught up and its master has restarted; the other groups go on
requirements: [CTL-UPG-03, CTL-UPG-08]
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
      - do: forbid writes
        on: master
        requirement: CTL-UPG-03
        before: [online]
        after: [writes forbidden]
        hand: >-
          Keep a copy of {conf}: the broker writes all its keys into it. Then
          mqadmin updateBrokerConfig -b {address} -k brokerPermission -v 4. Producers leave {group} within 30 s, as they hear
          new routes.
        rollback:
          do: allow writes
          after: [acknowledged]
          hand: mqadmin updateBrokerConfig -b {address} -k brokerPermission -v 6. Then put the copy of {conf} back.
      - do: { wait: not written }
        on: master
        requirement: CTL-UPG-03
        hand: Wait until commitLogMaxOffset in mqadmin brokerStatus -b {address} has stood still for a minute.
      - do: { wait: aligned }
        on: replicas
        requirement: CTL-UPG-03
        hand: Wait until mqadmin brokerStatus -b {address} shows the same commitLogMaxOffset for every replica of {group}.
        rollback:
          do: { wait: caught up }
          hand: >-
            Wait until mqadmin brokerStatus -b {master.address} shows nearly the same commitLogMaxOffset for every replica of {group}.
      - do: stop
        on: slaves
        requirement: CTL-UPG-03
        after: [stopped]
        hand: 'On {host}, stop {name}: {stop}'
        rollback:
          do: start
          after: [serves, online]
          hand: 'On {host}, start {name}: {start}'
      - do: stop
        on: master
        requirement: CTL-UPG-03
        after: [stopped]
        hand: 'On {host}, stop {name}: {stop}'
        rollback:
          do: start
          after: [serves]
          hand: >-
            On {host}, put the copy of {conf} back: the old release does not start with what the new one wrote into it. Then start
            {name}: {start}
      - do: { upgrade: to }
        on: replicas
        requirement: CTL-UPG-03
        before: [stopped, aligned]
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
        requirement: CTL-UPG-03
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
        requirement: CTL-UPG-03
        before: [no learner]
        after: [serves, elected]
        hand: >-
          On {host}, start the old master first: {start}. Go on when
          mqadmin getSyncStateSet -a {controller} -b {group} names {address} as master.
        rollback: { do: stop, after: [stopped], hand: 'On {host}, stop {name}: {stop}' }
      - do: allow writes
        on: master
        requirement: CTL-UPG-03
        after: [acknowledged]
        hand: mqadmin updateBrokerConfig -b {address} -k brokerPermission -v 6
        rollback:
          do: forbid writes
          after: [writes forbidden]
          hand: mqadmin updateBrokerConfig -b {address} -k brokerPermission -v 4
      - do: start
        on: slaves
        requirement: CTL-UPG-03
        before: [master elected]
        after: [serves, in the SyncStateSet, online]
        hand: >-
          On {host}, start {name}: {start}. It has caught up when
          mqadmin getSyncStateSet -a {controller} -b {group} lists it as in sync.
        rollback: { do: stop, after: [stopped], hand: 'On {host}, stop {name}: {stop}' }
