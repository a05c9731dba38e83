title: Health probes of the HA port leak memory on the master, which runs out of memory after days or weeks.
harm: stopped
role: broker
hits:
  modes: [controller, fixed-roles, single]
  beside: ha-probe
affected: '>=4.0.0 <=5.3.1'
seen: [5.2.0]
fixed: 5.3.2
source:
  - org.apache.rocketmq.store.ha.DefaultHAService#run (starts a connection before it lists it; the other way round since 5.3.2)
  - org.apache.rocketmq.store.ha.HAService#run (the same in 4.x)
avoid:
  text: Probe listenPort instead of the HA port.
  fromSource: true
cause: >-
  When a client disconnects immediately, the attempt to remove its connection from the list can run before the connection is added. The
  connection then stays in the list forever, with its buffers. The socket itself is closed.
upstream: 8875
references: [https://github.com/apache/rocketmq/issues/8875, https://github.com/apache/rocketmq/pull/8876]
requirement: CTL-REG-12
proof:
  scenario: ha-port-probes
shows:
  - scenarios: [ha-port-probes]
    steps: [the master counts only the connections of its slaves]
    failure:
      - { kind: timeout, id: [replication-connections], fields: { surplus: '[1-9]\d*' } }
note: >-
  The affected range was determined from the source; the public issue is about 5.1.4. It exhausts memory, not file descriptors. The
  scenario shows the entries that remain, not the exhausted memory.
