# yaml-language-server: $schema=../../docs/schemas/plan.schema.json
title: Upgrade NameServers and controllers, and keep the brokers as they are
about: >-
  The servers are upgraded one at a time. A NameServer with an embedded controller is treated as a controller. The controller
  leader is upgraded last, so that only one election is needed.
goal: nameservers
rank: 2
outage: none; clients use their cached routes, and failover works while a majority of the controllers is running
requirements: [CTL-UPG-01, CTL-DEP-04, CTL-CFG-05]
from: '>=5.1.1'
to: '>=5.1.1'
start: { namesrv: from, controller: from, broker: from, roles: elected, controllers: anywhere }
steps:
  - title: Upgrade each NameServer
    for: each plain NameServer
    steps: [stop, upgrade, start]
  - title: Upgrade each controller, the leader last
    for: each controller, the leader last
    steps:
      - { stop: it, before: [online, led], rollback: { after: [serves, online, led] } }
      - set: { controllerStorePath: '{store}' }
        on: it if its data folder is renamed
        note: >-
          Replace ~ with the home folder of the user who runs the controller. Without this key, releases from 5.2.0 on look
          for the controller's data in a different folder.
      - upgrade
      - { start: it, after: [serves, online, led, master elected, acknowledged] }
