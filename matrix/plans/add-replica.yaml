# yaml-language-server: $schema=../../docs/schemas/plan.schema.json
title: Add replicas to running groups in controller mode
about: >-
  Each new replica gets a copy of its master's commit log, and then starts and catches up. No running server is restarted.
goal: more-replicas
rank: 1
outage: none
requirements: [CTL-DSN-20]
from: '>=5.1.1'
to: '>=5.1.1'
start: { namesrv: to, controller: to, broker: to, roles: elected, controllers: anywhere, replicasJoin: true }
steps:
  - title: Add each replica
    for: each joining broker
    steps:
      - seed
      # mqadmin can copy users only to a running broker, which can be elected, and which may not know the operator's account.
      - copy: { from: master, only: [config/users, config/acls] }
        onlyWith: &users [authenticationEnabled, authenticationMetadataProvider]
        hand:
          - 'Users and rules are not replicated. Change none until the last step, and copy them before {name} can be elected:'
          - { run: [rsync, -aL, '--include=/users**', '--include=/acls**', '--exclude=*', '{master.host}:{master.store}/config/', '{store}/config/'] }
      - set: { commitLogRecoverMaxNum: 1000000 }
        onlyTo: '>=5.4.0'
        note: Without this change, the broker builds its queues from only the last files of the log.
      - start: it
        after: [serves, in the SyncStateSet, topics known, online, acknowledged]
        rollback: { after: [stopped, acknowledged] }
      - { copy users: it, onlyWith: *users }
      - { copy rules: it, onlyWith: [authorizationEnabled, authorizationMetadataProvider] }
      - wait: queues built
        hand:
          - >-
            Before {name} becomes master, send one message to every queue whose messages have all expired. Otherwise that queue starts
            again at offset 0, and loses messages.
          - >-
            {name} joins the SyncStateSet before it has built its queues, and as master it would refuse writes until it has.
            Do not restart the master or elect {name} before this step is done:
          - { read: [mqadmin, brokerStatus, -b, '{master.address}'] }
          - { read: [mqadmin, brokerStatus, -b, '{address}'] }
