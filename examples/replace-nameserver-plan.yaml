# yaml-language-server: $schema=../docs/schemas/plan.schema.json
# For configs/samples/systemd-4.9, with --add examples/new-nameserver --host examples/new-nameserver/mq5/namesrv.conf=10.20.1.15.
title: Replace the NameServer on mq1
steps:
  - start: joining NameServers
  - for: each group
    steps:
      - forbid writes: replicas
      - wait: caught up
      - { for: each slave, steps: [stop, { set: { namesrvAddr: '{namesrvs}' } }, start] }
      - { for: each master, steps: [stop, { set: { namesrvAddr: '{namesrvs}' } }, start] }
      - allow writes: replicas
  - { check: online, note: Give every client the new list of NameServers now. }
  - retire: mq1-namesrv
