title: Every closed HA connection leaks a thread on the master.
harm: untidy
role: broker
hits:
  modes: [controller, fixed-roles]
affected: '>=5.0.0 <=5.1.0'
seen: [5.1.0]
fixed: 5.1.1
source:
  - org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAConnection (its read and write services stop the FlowMonitor since 5.1.1)
  - org.apache.rocketmq.store.ha.DefaultHAConnection (the same)
avoid:
  text: Do not probe the HA port, and restart a master whose slaves reconnect often.
cause: >-
  Each connection starts a FlowMonitor thread. It is stopped when the master shuts the connection down, but not when the peer closes it.
upstream: 6226
references: [https://github.com/apache/rocketmq/issues/6226]
requirement: CTL-REG-58
proof:
  scenario: ha-connection-threads
shows:
  - scenarios: [ha-connection-threads]
    steps: [keeps no threads]
    failure:
      - { kind: timeout, id: [ha-threads-end], fields: { threads: FlowMonitor } }
