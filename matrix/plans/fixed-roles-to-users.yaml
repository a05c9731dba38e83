# yaml-language-server: $schema=../../docs/schemas/plan.schema.json
title: Upgrade a master/slave cluster, and move it from accounts in plain_acl.yml to users and rules
about: >-
  The servers are upgraded one at a time: NameServers, slaves, masters. From 5.3.3 on, brokers ignore plain_acl.yml, and
  aclEnable has no effect. Each broker therefore gets authenticationEnabled and authorizationEnabled with the new release,
  and creates users from its accounts. Clients keep their credentials. IP allow lists no longer apply. Message traces and
  offset queries now need permissions that plain_acl.yml does not list.
goal: access-control
rank: 1
outage: one group at a time refuses writes while its brokers restart; the other groups stay available
requirements: [CTL-UPG-01, CTL-CMP-15, CTL-ACC-01, CTL-ACC-02, CTL-ACC-03]
from: '>=4.0.0'
to: '>=5.3.3'
start: { namesrv: from, controller: none, broker: from, roles: fixed, controllers: none, accounts: true }
steps:
  - title: Upgrade each NameServer
    for: each NameServer
    steps: [stop, upgrade, start]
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
  - title: Upgrade the broker group
    for: each group
    steps:
      - forbid writes: master
      - wait: caught up
      - title: Upgrade each slave
        for: each slave
        steps:
          - stop
          - upgrade
          - &users
            set:
              aclEnable: false
              authenticationEnabled: true
              authenticationMetadataProvider: org.apache.rocketmq.auth.authentication.provider.LocalAuthenticationMetadataProvider
              authorizationEnabled: true
              authorizationMetadataProvider: org.apache.rocketmq.auth.authorization.provider.LocalAuthorizationMetadataProvider
              innerClientAuthenticationCredentials: '{credentials}'
              migrateAuthFromV1Enabled: true
            note: 'Use the credentials of an account that has admin: true in plain_acl.yml. Use the same account on every broker.'
          - set: { slaveReadEnable: true }
            onlyTo: '>=5.0.0'
            note: From 5.0.0 on, consumers need slaveReadEnable=true to read from a slave while its master is down.
          - keep synchronous
          - { start: it, after: [serves, online, caught up, read from slaves] }
          - wait: offsets copied
          - &rights
            check: serves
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
          - stop: it
            before: [online, caught up, read from slaves]
            note: >-
              Do not use kill -9. A killed master can restart with a shorter commit log than its slave's, and a slave that
              is ahead of its master stops replicating. While the master is down, ordered consumers (MessageListenerOrderly) get nothing from {group},
              because only the master grants their queue locks.
          - upgrade
          - *users
          - keep synchronous
          - start
          - { wait: offsets copied, on: slaves }
          - *rights
      - allow writes: master
  - title: Finish the migration
    for: once
    steps:
      - unset: [migrateAuthFromV1Enabled]
        on: replicas
        note: No restart is needed. While this key is set, a user that you delete is created again at the next start.
