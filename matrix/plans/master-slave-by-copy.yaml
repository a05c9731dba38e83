title: Move master/slave groups to controller mode, with the store of the master copied to its slaves
about: >-
  Slaves that are too far behind do not have to catch up: they get a copy of the store of the stopped master.
goal: controller-mode
rank: 4
takeIf: NameServers and controllers run the new release already, and slaves are too far behind to catch up
outage: each group refuses writes while the store of its master is copied to every slave; the other groups go on
requirements: [CTL-UPG-03]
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
        requirement: CTL-UPG-03
        before: [online]
        after: [stopped]
        hand: 'On {host}, stop {name}: {stop}'
        rollback:
          do: start
          after: [serves, online]
          hand: 'On {host}, start {name}: {start}'
      - do: { wait: not aligned }
        on: replicas
        requirement: CTL-UPG-03
        hand: Nothing is to be done. The master goes on taking messages, which the slaves of {group} lack from now on.
      - do: stop
        on: master
        requirement: CTL-UPG-03
        after: [stopped]
        hand: 'On {host}, stop {name}: {stop}'
        rollback:
          do: start
          after: [serves, acknowledged]
          hand: 'On {host}, start {name}: {start}'
      - do: keep
        on: slaves
        requirement: CTL-UPG-03
        before: [stopped]
        hand: >-
          On {host}, keep the store in an empty folder: mkdir -p {store}.kept && cp -a {store}/. {store}.kept/. Keep the commit log, too,
          where storePathCommitLog has it elsewhere.
      - do: { clear: { except: [] } }
        on: slaves
        requirement: CTL-UPG-03
        hand: On {host}, empty {store}, and the folders of storePathCommitLog where they are elsewhere.
        rollback:
          do: { copy: { from: kept } }
          hand: >-
            On {host}, put the kept store back: cp -a {store}.kept/. {store}/. Put a commit log back, too, that you kept elsewhere.
      - do: { copy: { from: master } }
        on: slaves
        requirement: CTL-UPG-03
        after: [aligned]
        hand: >-
          On {host}, copy the store of the stopped master into {store}: rsync -aS --delete {master.host}:{master.store}/
          {store}/. A commit log that storePathCommitLog has elsewhere is copied in the same way.
        rollback:
          do: { clear: { except: [] } }
          hand: On {host}, empty {store}, and the folders of storePathCommitLog where they are elsewhere.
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
        after: [serves, elected, acknowledged]
        hand: >-
          On {host}, start the old master first: {start}. Go on when
          mqadmin getSyncStateSet -a {controller} -b {group} names {address} as master.
        rollback: { do: stop, after: [stopped], hand: 'On {host}, stop {name}: {stop}' }
      - do: start
        on: slaves
        requirement: CTL-UPG-03
        before: [master elected]
        after: [serves, in the SyncStateSet, online]
        hand: >-
          On {host}, start {name}: {start}. It has caught up when
          mqadmin getSyncStateSet -a {controller} -b {group} lists it as in sync.
        rollback: { do: stop, after: [stopped], hand: 'On {host}, stop {name}: {stop}' }
