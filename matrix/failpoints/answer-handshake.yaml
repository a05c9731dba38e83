# The master has not yet read its epochs or the end of its log.
text: before it answers the handshake of a slave
role: broker
reference: true
reachedBy: [slave-joins]
java:
  - releases: '>=5.3.3'
    class: org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAConnection$AbstractWriteSocketService
    method: buildHandshakeBuffer
