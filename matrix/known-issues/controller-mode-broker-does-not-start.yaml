title: A broker in controller mode does not start.
harm: stopped
always: true
role: broker
hits:
  modes: [controller]
affected: '5.1.2'
seen: []
fixed: 5.1.3
source:
  - org.apache.rocketmq.broker.BrokerController#initialize (reordered in 5.1.2; 5.1.1 and 5.1.3 have the right order)
avoid: null
cause: Startup uses the component that communicates with the controllers before it is created, and fails with a NullPointerException.
upstream: 6926
references: [https://github.com/apache/rocketmq/issues/6926, https://github.com/apache/rocketmq/pull/6927]
proof:
  scenario: embedded-controller
requirement: CTL-REG-03
shows:
  - log: 'NullPointerException.*\s+at \S+BrokerController\.initialize\('
    failure:
      - { kind: process-exit }
notReproduced: Maven does not provide the broker of 5.1.2, the only affected release.
note: The affected range was determined from the source, not observed.
