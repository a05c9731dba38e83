# Replication has stopped, and the epoch file is unchanged.
text: before it records its new epoch
role: broker
reference: true
reachedBy: [promotion]
java:
  - releases: '>=5.3.3'
    class: org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService
    method: changeToMaster
    at: INVOKE appendEntry
