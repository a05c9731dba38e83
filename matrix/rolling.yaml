# The stages of a rolling upgrade in controller mode, in the format of compatibility.yaml. The old release is the run's guest.
feature: features/compatibility/rolling.feature
nameservers:
  guest-and-controller: old NameServer and controller
  two-guests-of-three: 1 of 3 NameServers and controllers new
  one-guest-of-three: 2 of 3 NameServers and controllers new
  new-and-controller: new NameServer and controller
brokers:
  guests: old brokers
  target-follows: one old and one new broker
  controller-mode: new brokers
cells:
  - { scenario: rolling-one-controller/old-brokers-old, requirement: CTL-CMP-20, broker: guests, nameservers: guest-and-controller, online: true, switches: true }
  - { scenario: rolling-three-controllers/old-brokers-one-new, requirement: CTL-CMP-20, broker: guests, nameservers: two-guests-of-three, online: true, switches: true }
  - { scenario: rolling-three-controllers/old-brokers-two-new, requirement: CTL-CMP-20, broker: guests, nameservers: one-guest-of-three, online: true, switches: true }
  - { scenario: rolling-one-controller/old-brokers-new, requirement: CTL-CMP-20, broker: guests, nameservers: new-and-controller, online: true, switches: true }
  - { scenario: rolling-one-controller/mixed-brokers-old, requirement: CTL-CMP-20, broker: target-follows, nameservers: guest-and-controller, online: true, switches: true }
  - { scenario: rolling-three-controllers/mixed-brokers-one-new, requirement: CTL-CMP-20, broker: target-follows, nameservers: two-guests-of-three, online: true, switches: true }
  - { scenario: rolling-three-controllers/mixed-brokers-two-new, requirement: CTL-CMP-20, broker: target-follows, nameservers: one-guest-of-three, online: true, switches: true }
  - { scenario: rolling-one-controller/mixed-brokers-new, requirement: CTL-CMP-20, broker: target-follows, nameservers: new-and-controller, online: true, switches: true }
  - { scenario: rolling-one-controller/new-brokers-old, requirement: CTL-CMP-20, broker: controller-mode, nameservers: guest-and-controller, online: true, switches: true }
  - { scenario: rolling-three-controllers/new-brokers-one-new, requirement: CTL-CMP-20, broker: controller-mode, nameservers: two-guests-of-three, online: true, switches: true }
  - { scenario: rolling-three-controllers/new-brokers-two-new, requirement: CTL-CMP-20, broker: controller-mode, nameservers: one-guest-of-three, online: true, switches: true }
  - { scenario: rolling-one-controller/new-brokers-new, requirement: CTL-CMP-20, broker: controller-mode, nameservers: new-and-controller, online: true, switches: true }
