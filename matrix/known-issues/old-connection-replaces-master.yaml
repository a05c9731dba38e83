title: About two minutes after a network fault has ended, the controller can replace a healthy master.
harm: late
role: controller
hits:
  modes: [controller]
affected: '>=5.0.0 <=5.5.1'
seen: [5.3.3, 5.5.1]
fixed: null
source:
  - org.apache.rocketmq.controller.impl.heartbeat.DefaultBrokerHeartbeatManager#onBrokerChannelClose (the same in 5.0.0, 5.1.4, 5.2.0 and 5.5.1)
  - org.apache.rocketmq.remoting.netty.NettyRemotingClient#closeChannel (in 5.4.0 and 5.5.1, a timeout on an old connection abandons the new one)
avoid: null
cause: >-
  The controller remembers the connection of a broker's first heartbeat. If the heartbeats move to another one, it closes the first as idle,
  and takes that for the broker's death.
references: [https://github.com/apache/rocketmq/issues/11045]
sometimes: true
note: >-
  Observed four times in patched pairs. In three of them, a paused broker had resumed two minutes before, and had become master again.
  Stock controllers did the same when stand-in brokers changed their connection, but not once a heartbeat updated the remembered connection.
  That change lets a late heartbeat on an old connection cause a failover instead.
