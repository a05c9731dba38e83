title: If the slave of an upgraded group starts first, the old master is considered in sync although its log contains different messages.
harm: lost
role: broker
hits:
  modes: [controller]
  during: mode-change
affected: '>=5.0.0 <=5.5.1'
seen: [5.5.0]
fixed: null
source:
  - org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAClient#doTruncate (truncates nothing without epochs, from 5.0.0 to 5.5.1)
avoid:
  text: Start the former master first.
  procedures:
    resync-replica: If a slave has started first, then before the former master joins
cause: >-
  A log from before controller mode has no epochs, so the joining broker truncates nothing. Its longer log is treated as caught up, and
  it confirms messages that it does not have. They are lost when it is elected.
references: [https://github.com/apache/rocketmq/pull/6100]
note: >-
  The affected range was determined from the source.
  A fix would refuse a slave without epochs whose log extends beyond the start of the master's first epoch. Equal content takes a
  checksum in the handshake.
