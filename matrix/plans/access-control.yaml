title: Move a cluster in controller mode from accounts in plain_acl.yml to users and rules
about: >-
  The brokers switch from aclEnable to authenticationEnabled and authorizationEnabled, one replica at a time, the master
  last. At startup, each broker creates users from the accounts in its plain_acl.yml. Clients keep their credentials. IP
  allow lists no longer apply. Message traces and offset queries now need permissions that plain_acl.yml does not list.
  Rejected requests get response code 16 instead of 1.
goal: access-control
rank: 2
takeIf: NameServers and controllers already run the new release, or the release does not change
outage: each master restarts once, and another replica takes its place
requirements: [CTL-ACC-01, CTL-ACC-02, CTL-ACC-03, CTL-OPS-04]
from: '>=5.3.0'
to: '>=5.3.0'
mayKeepRelease: true
start:
  namesrv: to
  controller: to
  broker: from
  roles: elected
  controllers: anywhere
  replicasLeast: 2
  accounts: true
stages:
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
  - title: Migrate each slave
    for: each slave
    steps:
      - do: stop
        requirement: CTL-OPS-04
        before: [online]
        after: [stopped]
        hand: ['Stop {name}:', { use: stop }]
        rollback:
          do: start
          after: [serves, in the SyncStateSet, online]
          hand: ['Start {name}:', { use: start }]
      - &upgrade
        do: { upgrade: to }
        requirement: CTL-ACC-03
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
      - &synchronous
        do: keep synchronous
        requirement: CTL-BRK-19
        hand:
          - { use: change }
          - 'Without this change, a master on the new release can acknowledge messages that no slave has.'
        rollback:
          do: { restore: [allAckInSyncStateSet, minInSyncReplicas] }
          hand: [{ use: undo }]
      - &start
        do: start
        requirement: CTL-ACC-01
        after: [serves, in the SyncStateSet, online, offsets copied, acknowledged]
        hand:
          - 'Start {name}:'
          - { use: start }
          - 'Once it is in sync, its broker.log must have no new "SyncTopicConfig Exception".'
        rollback: { do: stop, after: [stopped], hand: ['Stop {name}:', { use: stop }] }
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
  - title: Migrate each master
    for: each master
    steps:
      - do: stop
        requirement: CTL-OPS-04
        before: [online]
        after: [stopped]
        hand: ['Stop {name}:', { use: stop }]
        rollback:
          do: start
          after: [serves, in the SyncStateSet, online]
          hand: ['Start {name}:', { use: start }]
      - *upgrade
      - *set
      - *synchronous
      - *start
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
