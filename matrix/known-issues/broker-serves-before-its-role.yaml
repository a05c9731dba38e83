title: A restarted broker accepts messages before the controllers assign its role, and discards them if it becomes a slave.
harm: lost
trigger: a replaced master restarts
role: broker
hits:
  modes: [controller]
affected: '>=5.0.0 <=5.1.0'
seen: [5.1.0]
fixed: 5.1.1
source:
  - org.apache.rocketmq.broker.BrokerController#initialize (since 5.1.1 it closes the store for reads and writes until the role is known)
  - org.apache.rocketmq.store.RunningFlags#makeFenced (new in 5.1.1)
avoid:
  text: Set brokerRole=SYNC_MASTER in every broker's file. The broker then refuses sends until the controllers assign its role.
  fromSource: true
cause: >-
  Until it hears from a controller, a broker uses the role set in its file. By default that is a master that waits for no slave. Clients
  with an old route still reach it. It acknowledges their messages without replication, and truncates them when it becomes a slave of the
  real master.
upstream: 6508
references: [https://github.com/apache/rocketmq/issues/6508, https://github.com/apache/rocketmq/pull/6509]
proof:
  scenario: no-role-refuses-sends
requirement: CTL-REG-07
shows:
  - scenarios: [no-role-refuses-sends]
    steps: [every replica refuses messages]
    failure:
      - { kind: assertion, id: [send-refused], fields: { outcome: SEND_OK } }
note: >-
  The first affected release and the workaround were derived from the source, not observed. With any brokerRole, the broker serves reads
  too early.
