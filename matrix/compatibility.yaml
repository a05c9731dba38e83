# The compatibility table of RocketMQ's deployment page (section "compatibility"). Columns are NameServer setups, and rows are brokers.
# online: the group registers and serves. switches: a slave takes over when the master dies.
feature: features/compatibility/table.feature
nameservers:
  old: old NameServer
  old-and-controller: old NameServer, standalone controller
  new-with-controller: new NameServer, embedded controller
  new-without-controller: new NameServer, no controller
brokers:
  old: old broker
  controller-mode: new broker, controller mode
  fixed-role: new broker, fixed roles
cells:
  - { requirement: CTL-CMP-01, broker: old, nameservers: old, online: true, switches: false }
  - { requirement: CTL-CMP-02, broker: old, nameservers: old-and-controller, online: true, switches: false }
  - { requirement: CTL-CMP-03, broker: old, nameservers: new-with-controller, online: true, switches: false }
  - { requirement: CTL-CMP-04, broker: old, nameservers: new-without-controller, online: true, switches: false }
  - { requirement: CTL-CMP-05, broker: controller-mode, nameservers: old, online: false, switches: false }
  - { requirement: CTL-CMP-06, broker: controller-mode, nameservers: old-and-controller, online: true, switches: true }
  - { requirement: CTL-CMP-07, broker: controller-mode, nameservers: new-with-controller, online: true, switches: true }
  - { requirement: CTL-CMP-08, broker: controller-mode, nameservers: new-without-controller, online: false, switches: false }
  - { requirement: CTL-CMP-09, broker: fixed-role, nameservers: old, online: true, switches: false }
  - { requirement: CTL-CMP-10, broker: fixed-role, nameservers: old-and-controller, online: true, switches: false }
  - { requirement: CTL-CMP-11, broker: fixed-role, nameservers: new-with-controller, online: true, switches: false }
  - { requirement: CTL-CMP-12, broker: fixed-role, nameservers: new-without-controller, online: true, switches: false }
