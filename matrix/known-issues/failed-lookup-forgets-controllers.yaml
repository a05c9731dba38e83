title: After one failed DNS lookup of controllerAddr, a broker has no controllers for two minutes and is considered dead.
harm: late
role: broker
hits:
  modes: [controller]
  settings:
    fetchControllerAddrByDnsLookup: true
affected: '>=5.1.0 <=5.2.0'
seen: [5.2.0]
fixed: 5.3.0
source:
  - org.apache.rocketmq.broker.controller.ReplicasManager#updateControllerAddr (new in 5.1.0; since 5.3.0 an empty answer changes nothing)
avoid:
  text: List the controllers' addresses in controllerAddr, and set fetchControllerAddrByDnsLookup=false.
  settings: { fetchControllerAddrByDnsLookup: false }
  fromSource: true
cause: >-
  A lookup that fails returns an empty list, which replaces the known addresses. No heartbeats are sent until the next lookup, two
  minutes later, and the controllers elect another master meanwhile.
upstream: 6873
references: [https://github.com/apache/rocketmq/issues/6873, https://github.com/apache/rocketmq/pull/8180]
requirement: CTL-REG-11
proof:
  scenario: controller-lookup-fails
shows:
  - scenarios: [controller-lookup-fails]
    steps: [it stays master]
    log: scanAvailableControllerAddresses remove invalid address
    failure:
      - { kind: lapse }
note: The first affected release was determined from the source. The scenario injects the empty result of a failed lookup.
