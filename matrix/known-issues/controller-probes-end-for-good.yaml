title: After its connection attempts have hung for a minute or two, a broker sends no more heartbeats until it restarts.
harm: stopped
role: broker
hits:
  modes: [controller]
affected: '>=5.1.0 <=5.3.3'
seen: [5.3.3]
fixed: 5.3.4
source:
  - org.apache.rocketmq.broker.controller.ReplicasManager#scanAvailableControllerAddresses (new in 5.1.0; in 5.4.0 it catches what it throws; the release notes of 5.3.4 list the fix, but its classes were not read)
avoid:
  text: Restart a broker that the controllers still consider dead after the network has recovered.
cause: >-
  Every 3 s a timer queues one probe for each controller, and heartbeats go only to the controllers that the last probe reached. When
  probes hang, their queue overflows, the timer's task throws, and Java never runs it again. Controllers that the remaining probes miss
  stay off the list.
upstream: 9845
references: [https://github.com/apache/rocketmq/pull/9845, https://github.com/apache/rocketmq/issues/10812]
proof:
  scenario: controller-probes-hang
requirement: CTL-REG-30
shows:
  # A probe has dropped the controller. The broker later reaches it with other requests, and is refused as dead for longer than
  # a probe would take.
  - scenarios: [controller-probes-hang]
    steps: [that master counts as alive]
    log: 'remove unconnected address(?:[^]*?Failed to try elect\s.*Failed to elect a new master){5}'
    failure:
      - { kind: timeout, id: [counts-as-alive] }
