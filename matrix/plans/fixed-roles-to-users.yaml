title: Upgrade a master/slave cluster, and move it from accounts in plain_acl.yml to users and rules
about: >-
  The servers are upgraded one at a time: NameServers, slaves, masters. From 5.3.3 on, brokers ignore plain_acl.yml, and
  aclEnable has no effect. Each broker therefore gets authenticationEnabled and authorizationEnabled with the new release,
  and creates users from its accounts. Clients keep their credentials. IP allow lists no longer apply. Message traces and
  offset queries now need permissions that plain_acl.yml does not list.
goal: access-control
rank: 1
outage: each group refuses writes while its master restarts; the other groups stay available
requirements: [CTL-UPG-01, CTL-CMP-15, CTL-ACC-01, CTL-ACC-02, CTL-ACC-03]
from: '>=4.0.0'
to: '>=5.3.3'
start:
  namesrv: from
  controller: none
  broker: from
  roles: fixed
  controllers: none
  accounts: true
stages:
  - title: Upgrade each NameServer
    for: each NameServer
    steps:
      - do: stop
        requirement: CTL-UPG-01
        before: [online]
        after: [stopped]
        hand: ['Stop the NameServer:', { use: stop }]
        rollback:
          do: start
          after: [serves, online]
          hand: ['Start the NameServer:', { use: start }]
      - do: { upgrade: to }
        requirement: CTL-UPG-01
        hand: ['Switch {name} to the new release:', { use: new release }]
        rollback: { do: { upgrade: from }, hand: ['Switch {name} to the old release:', { use: old release }] }
      - do: start
        requirement: CTL-UPG-01
        after: [serves, online, acknowledged]
        hand: ['Start the NameServer on the new release:', { use: start }]
        rollback: { do: stop, after: [stopped], hand: ['Stop the NameServer:', { use: stop }] }
  - title: Prepare the accounts
    for: once
    steps:
      - do: add accounts
        on: replicas
        requirement: CTL-ACC-02
        before: [online]
        hand:
          - >-
            Find the clients that connect without an account: scripts, monitoring and others whose address is in
            globalWhiteRemoteAddresses. Give each an account in the plain_acl.yml of every broker, and configure the client
            with its credentials. The new access control has no IP allow list that skips authentication.
      - do: { check: online }
        on: replicas
        requirement: CTL-ACC-02
        hand:
          - >-
            In the plain_acl.yml of every broker, add RMQ_SYS_TRACE_TOPIC=PUB to the topicPerms of accounts whose clients send
            traces. The files must be the same on all brokers.
      - do: copy accounts
        on: replicas
        requirement: CTL-ACC-02
        hand:
          - >-
            The new release creates users from the files in its own conf folder, which lack these changes. Copy the account files
            again, and also one that -Drocketmq.acl.plain.file names. From now on, change no account until the last step.
          - { use: copy accounts }
  - title: Upgrade each slave
    for: each slave
    steps:
      - do: stop
        requirement: CTL-CMP-15
        before: [online]
        after: [stopped]
        hand: ['Stop {name}:', { use: stop }]
        rollback:
          do: start
          after: [serves, online, caught up]
          hand: ['Start {name}:', { use: start }]
      - do: { upgrade: to }
        requirement: CTL-CMP-15
        hand: ['Switch {name} to the new release:', { use: new release }, 'Do not change the store folder of {name}, {store}.']
        rollback: { do: { upgrade: from }, hand: ['Switch {name} to the old release:', { use: old release }] }
      - &set
        do:
          set:
            aclEnable: false
            authenticationEnabled: true
            authenticationMetadataProvider: org.apache.rocketmq.auth.authentication.provider.LocalAuthenticationMetadataProvider
            authorizationEnabled: true
            authorizationMetadataProvider: org.apache.rocketmq.auth.authorization.provider.LocalAuthorizationMetadataProvider
            innerClientAuthenticationCredentials: '{credentials}'
            migrateAuthFromV1Enabled: true
        requirement: CTL-ACC-03
        hand:
          - { use: change }
          - 'Use the credentials of an account that has admin: true in plain_acl.yml. Use the same account on every broker.'
        rollback:
          do:
            restore:
              - aclEnable
              - authenticationEnabled
              - authenticationMetadataProvider
              - authorizationEnabled
              - authorizationMetadataProvider
              - innerClientAuthenticationCredentials
              - migrateAuthFromV1Enabled
          hand: [{ use: undo }]
      - do: { set: { slaveReadEnable: true } }
        onlyTo: '>=5.0.0'
        requirement: CTL-CMP-15
        hand:
          - { use: change }
          - 'From 5.0.0 on, consumers need slaveReadEnable=true to read from a slave while its master is down.'
        rollback:
          do: { restore: [slaveReadEnable] }
          hand: [{ use: undo }]
      - &synchronous
        do: keep synchronous
        requirement: CTL-PAR-01
        hand:
          - { use: change }
          - >-
            This keeps replication synchronous: from 5.0.0 on, a SYNC_MASTER does not wait for a slave unless
            inSyncReplicas=2 is set. Every broker of the group gets the same two lines. The old release ignores them.
        rollback:
          do: { restore: [inSyncReplicas, totalReplicas] }
          hand: [{ use: undo }]
      - do: start
        requirement: CTL-CMP-15
        after: [serves, online, caught up, read from slaves]
        hand: ['Start {name}:', { use: start }]
        rollback: { do: stop, after: [stopped], hand: ['Stop {name}:', { use: stop }] }
      - do: { wait: offsets copied }
        requirement: CTL-ACC-01
        hand:
          - >-
            Wait until the broker.log of {name} has had no new "SyncTopicConfig Exception" for two minutes. This shows that
            its master accepts its requests, which a slave sends once a minute. Then compare the consumer offsets of
            {master.name} with those of {name}:
          - { read: [mqadmin, brokerConsumeStats, -b, '{master.address}'] }
          - { read: [mqadmin, brokerConsumeStats, -b, '{address}'] }
      - &rights
        do: { check: serves }
        requirement: CTL-ACC-02
        after: [accounts accepted]
        hand:
          - >-
            Clients that query the offsets or statistics of a topic need the Get permission. Grant it to each such user with
            the mqadmin command updateAcl and the actions Sub,Get. Users and rules are not replicated, so repeat this on
            every broker. This must then list Get for each of these users:
          - { read: [mqadmin, listAcl, -b, '{address}'] }
  - title: Upgrade each master
    for: each master
    steps:
      - *synchronous
      - do: stop
        requirement: CTL-CMP-15
        before: [online, caught up, read from slaves]
        after: [stopped]
        hand:
          - 'Stop {name}:'
          - { use: stop }
          - >-
            Do not use kill -9. A killed master can restart with a shorter commit log than its slave's, and a slave that
            is ahead of its master stops replicating. While the master is down, ordered consumers (MessageListenerOrderly) get nothing from {group},
            because only the master grants their queue locks.
        rollback:
          do: start
          after: [serves, online, acknowledged]
          hand: ['Start {name}:', { use: start }]
      - do: { upgrade: to }
        requirement: CTL-CMP-15
        hand: ['Switch {name} to the new release:', { use: new release }, 'Do not change the store folder of {name}, {store}.']
        rollback: { do: { upgrade: from }, hand: ['Switch {name} to the old release:', { use: old release }] }
      - *set
      - do: start
        requirement: CTL-CMP-15
        after: [serves, online, acknowledged, caught up]
        hand: ['Start {name} immediately:', { use: start }]
        rollback: { do: stop, after: [stopped], hand: ['Stop {name}:', { use: stop }] }
      - do: { wait: offsets copied }
        on: slaves
        requirement: CTL-ACC-01
        hand:
          - >-
            Wait until the broker.log of {name} has had no new "SyncTopicConfig Exception" for two minutes. This shows that
            its master accepts its requests, which a slave sends once a minute. Then compare the consumer offsets of
            {master.name} with those of {name}:
          - { read: [mqadmin, brokerConsumeStats, -b, '{master.address}'] }
          - { read: [mqadmin, brokerConsumeStats, -b, '{address}'] }
      - *rights
  - title: Finish the migration
    for: once
    steps:
      - do: { unset: [migrateAuthFromV1Enabled] }
        on: replicas
        requirement: CTL-ACC-02
        hand:
          - { use: change }
          - 'No restart is needed. While this key is set, a user that you delete is created again at the next start.'
        rollback:
          do: { set: { migrateAuthFromV1Enabled: true } }
          hand: [{ use: undo }]
