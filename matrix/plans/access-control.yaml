# yaml-language-server: $schema=../../docs/schemas/plan.schema.json
title: Move a cluster in controller mode from accounts in plain_acl.yml to users and rules
about: >-
  The brokers switch from aclEnable to authenticationEnabled and authorizationEnabled, one replica at a time, the master
  last. At startup, each broker creates users from the accounts in its plain_acl.yml. Clients keep their credentials. IP
  allow lists no longer apply. Message traces and offset queries now need permissions that plain_acl.yml does not list.
  Rejected requests get response code 16 instead of 1.
goal: access-control
rank: 2
takeIf: NameServers and controllers already run the new release, or the release does not change
outage: one group at a time refuses writes while its brokers restart; the other groups stay available
requirements: [CTL-ACC-01, CTL-ACC-02, CTL-ACC-03, CTL-OPS-04]
from: '>=5.3.0'
to: '>=5.3.0'
mayKeepRelease: true
start: { namesrv: to, controller: to, broker: from, roles: elected, controllers: anywhere, replicasLeast: 2, accounts: true }
steps:
  - title: Prepare the accounts
    for: once
    steps:
      - add accounts: replicas
      - check: online
        hand:
          - >-
            In the plain_acl.yml of every broker, add RMQ_SYS_TRACE_TOPIC=PUB to the topicPerms of accounts whose clients send
            traces. The files must be the same on all brokers.
      - copy accounts: replicas
  - title: Migrate the broker group
    for: each group
    steps:
      - { forbid writes: replicas, prevents: &busy half-written-message-survives-crash }
      - { wait: caught up, prevents: *busy }
      - title: Migrate each slave
        for: each slave
        steps: &broker
          - stop
          - upgrade
          - set:
              aclEnable: false
              authenticationEnabled: true
              authenticationMetadataProvider: org.apache.rocketmq.auth.authentication.provider.LocalAuthenticationMetadataProvider
              authorizationEnabled: true
              authorizationMetadataProvider: org.apache.rocketmq.auth.authorization.provider.LocalAuthorizationMetadataProvider
              innerClientAuthenticationCredentials: '{credentials}'
              migrateAuthFromV1Enabled: true
            note: 'Use the credentials of an account that has admin: true in plain_acl.yml. Use the same account on every broker.'
          - keep synchronous
          - start: it
            after: [serves, in the SyncStateSet, online, offsets copied, acknowledged]
            note: Once it is in sync, its broker.log must have no new "SyncTopicConfig Exception".
          - check: serves
            after: [accounts accepted]
            hand:
              - >-
                Clients that query the offsets or statistics of a topic need the Get permission. Grant it to each such user with
                the mqadmin command updateAcl and the actions Sub,Get. Users and rules are not replicated, so repeat this on
                every broker. This must then list Get for each of these users:
              - { read: [mqadmin, listAcl, -b, '{address}'] }
      - title: Migrate each master
        for: each master
        steps: *broker
      - { allow writes: replicas, prevents: *busy }
  - title: Finish the migration
    for: once
    steps:
      - unset: [migrateAuthFromV1Enabled]
        on: replicas
        note: No restart is needed. While this key is set, a user that you delete is created again at the next start.
