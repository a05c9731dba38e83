# The slave has the master's handshake, and has truncated nothing.
text: before it compares epochs with its master
role: broker
reference: true
reachedBy: [demotion, start]
java:
  - releases: '>=5.3.3'
    class: org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAClient
    method: doTruncate
