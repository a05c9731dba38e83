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
            As the broker's user, copy the running master's epochs and commit log:
          - { use: copy log }
          - { run: [touch, '{store}/abort'] }
          - >-
            If find lists an existing commit log, check the host and delete nothing.
            If rsync reports an error or vanished files, or the master has changed, remove the copy and repeat this step. A broker
            never replicates a gap in its log.
        rollback:
          do: { clear: { except: [brokerIdentity] } }
          hand:
            - 'Wait until another broker is master, and mqadmin getSyncStateSet no longer lists {address} as InSyncReplica.'
            - 'Empty {store}, except for brokerIdentity, with which another attempt keeps the same broker id.'
            - 'That includes the files in {commitLog}, and {epochFile} with its .bak file. Keep symbolic links to folders.'
      # mqadmin can copy users only to a running broker, which can be elected, and which may not know the operator's account.
      - do: { copy: { from: master, only: [config/users, config/acls] } }
        onlyWith: &users [authenticationEnabled, authenticationMetadataProvider]
        requirement: CTL-DSN-20
        hand:
          - 'Users and rules are not replicated. Change none until the last step, and copy them before {name} can be elected:'
          - { run: [rsync, -aL, '--include=/users**', '--include=/acls**', '--exclude=*', '{master.host}:{master.store}/config/', '{store}/config/'] }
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
      - do: copy users
        onlyWith: *users
        requirement: CTL-DSN-20
        hand:
          - 'Copy the users that those files lacked, such as those of your own metadata provider:'
          - { run: [mqadmin, copyUser, -f, '{master.address}', -t, '{address}'] }
          - 'Both brokers must list the same users. The output contains their passwords:'
          - { read: [mqadmin, listUser, -b, '{master.address}'] }
          - { read: [mqadmin, listUser, -b, '{address}'] }
      - do: copy rules
        onlyWith: [authorizationEnabled, authorizationMetadataProvider]
        requirement: CTL-DSN-20
        hand:
          - 'Copy the rules:'
          - { run: [mqadmin, copyAcl, -f, '{master.address}', -t, '{address}'] }
          - 'Both brokers must list the same rules:'
          - { read: [mqadmin, listAcl, -b, '{master.address}'] }
          - { read: [mqadmin, listAcl, -b, '{address}'] }
      - do: { wait: queues built }
        requirement: CTL-DSN-20
        hand:
          - >-
            Before {name} becomes master, send one message to every queue whose messages have all expired. Otherwise that queue starts
            again at offset 0, and loses messages.
          - >-
            {name} joins the SyncStateSet before it has built its queues, and as master it would refuse writes until it has.
            Do not restart the master or elect {name} before this step is done:
          - { read: [mqadmin, brokerStatus, -b, '{master.address}'] }
          - { read: [mqadmin, brokerStatus, -b, '{address}'] }
