# yaml-language-server: $schema=../../docs/schemas/plan.schema.json
# The plan of --back-to. Its "master" is the master in the earlier files, whichever replica the controllers have elected since.
title: Return groups from controller mode to fixed roles
about: >-
  Each group refuses writes until its earlier master has every message and is master again. Then its brokers restart with their
  earlier release and settings. The NameServers, the controllers and the other groups stay as they are.
outage: each group refuses writes until its brokers have restarted; the other groups stay available
to: '>=5.1.1'
mayKeepRelease: true
start: { namesrv: from, controller: to, broker: from, roles: elected, controllers: anywhere }
steps:
  - title: Return the broker group to fixed roles
    for: each group
    steps:
      - wait: in the SyncStateSet
        on: replicas
        note: >-
          If a replica cannot get in sync, stay in controller mode until you have rebuilt it: see resync-replica in
          docs/reference/procedures.md.
      # The verb's own instruction would overwrite the backup of the configuration from before the upgrade.
      - { forbid writes: replicas, hand: [{ use: forbid writes }] }
      - wait: routes refreshed
      - wait: caught up
      - elect: master
      - { wait: in the SyncStateSet, on: replicas }
      - stop: slaves
      - stop: master
      - downgrade: replicas
      - { restore: all, on: replicas }
      - start: master
      - start: slaves
      - allow writes: replicas
      - { set leftovers aside: replicas, hand: [{ use: set leftovers aside }] }
      - forget group: master
