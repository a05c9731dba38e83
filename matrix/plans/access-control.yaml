title: Move a cluster in controller mode from accounts in plain_acl.yml to users and rules
about: >-
  Brokers with aclEnable become brokers with authenticationEnabled and authorizationEnabled, one replica after another, the
  master last. Each makes users of the accounts in its plain_acl.yml when it starts. Clients go on signing as they do. What ends:
  white addresses, and rights that plain_acl.yml does not name, which traces and questions for offsets need. Refused requests get
  code 16 instead of 1.
goal: access-control
rank: 2
takeIf: NameServers and controllers run the new release already, or the release stays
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
      - do: { check: online }
        on: replicas
        requirement: CTL-ACC-02
        hand: >-
          Find out who comes without an account: scripts, monitoring and others whose address is in globalWhiteRemoteAddresses.
          Give each an account in the plain_acl.yml of every broker, and have it sign. Users have no white addresses.
      - do: { check: online }
        on: replicas
        requirement: CTL-ACC-02
        hand: >-
          In the plain_acl.yml of every broker, add RMQ_SYS_TRACE_TOPIC=PUB to the topicPerms of accounts whose clients send
          traces. The files must be the same on all brokers.
  - title: Move each slave
    for: each slave
    steps:
      - do: stop
        requirement: CTL-OPS-04
        before: [online]
        after: [stopped]
        hand: 'On {host}, stop {name}: {stop}'
        rollback:
          do: start
          after: [serves, in the SyncStateSet, online]
          hand: 'On {host}, start {name}: {start}'
      - &upgrade
        do: { upgrade: to }
        requirement: CTL-ACC-03
        hand: >-
          On {host}, {install}. Its conf folder needs plain_acl.yml, and the folder acl if you have one. The store {store} stays
          where it is.
        rollback: { do: { upgrade: from }, hand: 'On {host}, {leave}.' }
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
        hand: >-
          On {host}, {change}. The credentials are those of an account of plain_acl.yml that has admin: true, the same on every
          broker.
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
          hand: 'On {host}, {undo}'
      - &synchronous
        do: keep synchronous
        requirement: CTL-BRK-19
        hand: >-
          On {host}, {change}. Without it, a master of the new release can acknowledge messages that no slave has.
        rollback:
          do: { restore: [allAckInSyncStateSet, minInSyncReplicas] }
          hand: 'On {host}, {undo}'
      - &start
        do: start
        requirement: CTL-ACC-01
        after: [serves, in the SyncStateSet, online, offsets copied, acknowledged]
        hand: >-
          On {host}, start {name}: {start}. Go on when mqadmin getSyncStateSet -a {controller} -b {group} lists it as in sync,
          mqadmin listUser -b {address} shows your accounts, and its broker.log has no new "SyncTopicConfig Exception".
        rollback: { do: stop, after: [stopped], hand: 'On {host}, stop {name}: {stop}' }
      - &rights
        do: { check: serves }
        requirement: CTL-ACC-02
        hand: >-
          Clients that ask for offsets or statistics of a topic need the right Get. For a user billing who reads the topic orders:
          mqadmin updateAcl -b {address} -s User:billing -r Topic:orders -a Sub,Get -d Allow. Users and rules are not copied
          between brokers: do the same on each.
  - title: Move each master
    for: each master
    steps:
      - do: stop
        requirement: CTL-OPS-04
        before: [online]
        after: [stopped]
        hand: 'On {host}, stop {name}: {stop}'
        rollback:
          do: start
          after: [serves, in the SyncStateSet, online]
          hand: 'On {host}, start {name}: {start}'
      - *upgrade
      - *set
      - *synchronous
      - *start
      - *rights
  - title: End the migration
    for: once
    steps:
      - do: { unset: [migrateAuthFromV1Enabled] }
        on: replicas
        requirement: CTL-ACC-02
        hand: >-
          On {host}, {change}; that needs no restart. With it, a user that you delete comes back
          at the next start.
        rollback:
          do: { set: { migrateAuthFromV1Enabled: true } }
          hand: 'On {host}, {undo}'
