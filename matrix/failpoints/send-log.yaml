text: before it sends log bytes to a slave
role: broker
reference: true
reachedBy: [master]
java:
  - releases: '>=5.0.0'
    class: org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAConnection$AbstractWriteSocketService
    method: transferToSlave
