title: Upgrade a master/slave cluster and keep its roles
about: >-
  One process after another: NameServers, slaves, masters. There are no controllers before the upgrade and none after it.
goal: new-release
rank: 1
outage: each group refuses writes while its master restarts; the other groups go on
requirements: [CTL-UPG-01, CTL-CMP-15]
from: '>=4.0.0'
to: '>=4.0.0'
start:
  namesrv: from
  controller: none
  broker: from
  roles: fixed
  controllers: none
stages:
  - title: Upgrade each NameServer
    for: each NameServer
    steps:
      - do: stop
        requirement: CTL-UPG-01
        before: [online]
        after: [stopped]
        hand: 'On {host}, stop the NameServer: {stop}'
        rollback:
          do: start
          after: [serves, online]
          hand: 'On {host}, start the NameServer: {start}'
      - do: { upgrade: to }
        requirement: CTL-UPG-01
        hand: On {host}, {install}. Keep {conf} as it is.
        rollback: { do: { upgrade: from }, hand: 'On {host}, {leave}.' }
      - do: start
        requirement: CTL-UPG-01
        after: [serves, online, acknowledged]
        hand: >-
          On {host}, start the NameServer of the new release: {start}. Go on when
          mqadmin clusterList -n {address} lists every broker; that takes up to registerNameServerPeriod, 30 s.
        rollback: { do: stop, after: [stopped], hand: 'On {host}, stop the NameServer: {stop}' }
  - title: Upgrade each slave
    for: each slave
    steps:
      - do: stop
        requirement: CTL-CMP-15
        before: [online]
        after: [stopped]
        hand: 'On {host}, stop {name}: {stop}'
        rollback:
          do: start
          after: [serves, online, caught up]
          hand: 'On {host}, start {name}: {start}'
      - do: { upgrade: to }
        requirement: CTL-CMP-15
        hand: On {host}, {install}. The store {store} stays where it is.
        rollback: { do: { upgrade: from }, hand: 'On {host}, {leave}.' }
      - do: { set: { slaveReadEnable: true } }
        requirement: CTL-CMP-15
        hand: >-
          On {host}, {change}. From 5.0.0 on a slave refuses consumers without slaveReadEnable=true, also while its master is
          down.
        rollback:
          do: { restore: [slaveReadEnable] }
          hand: 'On {host}, {undo}'
      - &synchronous
        do: keep synchronous
        requirement: CTL-PAR-01
        hand: >-
          On {host}, {change}. This keeps the group synchronous: from 5.0.0 on, a SYNC_MASTER waits for no slave without
          inSyncReplicas=2. The old release ignores these settings.
        rollback:
          do: { restore: [inSyncReplicas, totalReplicas] }
          hand: 'On {host}, {undo}'
      - do: start
        requirement: CTL-CMP-15
        after: [serves, online, caught up, read from slaves]
        hand: >-
          On {host}, start {name}: {start}. It has caught up when mqadmin brokerStatus -b {address}
          shows nearly the commitLogMaxOffset of {master.address}.
        rollback: { do: stop, after: [stopped], hand: 'On {host}, stop {name}: {stop}' }
  - title: Upgrade each master
    for: each master
    steps:
      - *synchronous
      - do: stop
        requirement: CTL-CMP-15
        before: [online, caught up, read from slaves]
        after: [stopped]
        hand: >-
          On {host}, {install}. Then stop {name}: {stop}. Wait until
          its process has ended, without kill -9: a slave can have messages that a killed master lost, and then copies nothing
          more.
        rollback:
          do: start
          after: [serves, online, acknowledged]
          hand: 'On {host}, {stay}. Then start {name}: {start}'
      - do: { upgrade: to }
        requirement: CTL-CMP-15
        hand: On {host}, {enter}. The store {store} stays where it is.
        rollback: { do: { upgrade: from }, hand: 'On {host}, {leave}.' }
      - do: start
        requirement: CTL-CMP-15
        after: [serves, online, acknowledged, caught up]
        hand: >-
          On {host}, start {name} at once: {start}. Go on when mqadmin clusterList -n '{namesrvs}' lists
          it, and its slaves have caught up.
        rollback: { do: stop, after: [stopped], hand: 'On {host}, stop {name}: {stop}' }
