title: Add replicas to running groups in controller mode
about: >-
  Each new replica gets a copy of its master's commit log, and then starts and catches up. No running server is restarted.
goal: more-replicas
rank: 1
outage: none
requirements: [CTL-DSN-20]
from: '>=5.1.1'
to: '>=5.1.1'
start:
  namesrv: to
  controller: to
  broker: to
  roles: elected
  controllers: anywhere
  replicasJoin: true
stages:
  - title: Add each replica
    for: each joining broker
    steps:
      - do: seed
        requirement: CTL-DSN-20
        before: [master elected]
        hand:
          - 'MasterAddr must be {master.address}. If it is not, copy from the current master instead:'
          - { read: [mqadmin, getSyncStateSet, -a, '{controller}', -b, '{group}'] }
          - >-
            An empty replica misses the log of a master that still has files from before controller mode and has deleted others.
            As the broker's user, copy the running master's epochs and log. Adapt the paths if storePathCommitLog or storePathEpochFile
            is elsewhere. The file abort makes {name} build its queues from the whole log:
          - { run: [mkdir, -p, '{store}'] }
          # Without -p, this fails on a store that already has a log.
          - { run: [mkdir, '{store}/commitlog'] }
          - { run: [rsync, -a, '{master.host}:{master.store}/epochFileCheckpoint', '{store}/'] }
          - { run: [rsync, -aSL, '{master.host}:{master.store}/commitlog/', '{store}/commitlog/'] }
          - { run: [touch, '{store}/abort'] }
          - >-
            If mkdir finds an existing log, check the host and delete nothing.
            If rsync reports an error or vanished files, or the master has changed, remove the copy and repeat this step. A broker
            never replicates a gap in its log.
        rollback:
          do: { clear: { except: [brokerIdentity] } }
          hand:
            - 'Wait until another broker is master, and mqadmin getSyncStateSet no longer lists {address} as InSyncReplica.'
            - 'Empty {store}, except for brokerIdentity, with which another attempt keeps the same broker id.'
      - do: { set: { commitLogRecoverMaxNum: 1000000 } }
        onlyTo: '>=5.4.0'
        requirement: CTL-DSN-20
        hand: [{ use: change }, 'Without this change, the broker builds its queues from only the last files of the log.']
        rollback: { do: { restore: [commitLogRecoverMaxNum] }, hand: [{ use: undo }] }
      - do: start
        requirement: CTL-DSN-20
        before: [master elected]
        after: [serves, in the SyncStateSet, topics known, online, acknowledged]
        hand: ['Start {name}:', { use: start }]
        rollback:
          do: stop
          after: [stopped, acknowledged]
          hand: ['Stop {name}:', { use: stop }]
