# yaml-language-server: $schema=../../docs/schemas/plan.schema.json
# The plan of --add with the file of a new NameServer.
title: Add NameServers
about: >-
  The new NameServers start. Then each group in turn refuses writes, and its brokers restart with the new list of NameServers.
  Give clients that list only after the last step.
outage: one group at a time refuses writes while its brokers restart; the other groups stay available
steps:
  - title: Start the new NameServers
    for: once
    steps:
      - start: joining NameServers
  - title: Register the broker group with the new NameServers
    for: each group
    steps:
      - forbid writes: replicas
      - wait: caught up
      - title: Restart each slave
        for: each slave
        steps: &repoint [stop, { set: { namesrvAddr: '{namesrvs}' } }, start]
      - title: Restart each master
        for: each master
        steps: *repoint
      - allow writes: replicas
