text: before it applies a new SyncStateSet
role: broker
reference: true
reachedBy: [promotion, slave-joins]
java:
  - releases: '>=5.0.0'
    class: org.apache.rocketmq.broker.controller.ReplicasManager
    method: changeSyncStateSet
    if: $2 > $0.syncStateSetEpoch
