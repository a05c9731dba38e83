title: A master that restarts before the controllers notice acknowledges messages without its slaves, although the controllers still consider them in sync.
harm: lost
role: broker
hits:
  modes: [controller]
affected: '>=5.0.0 <=5.1.0'
seen: []
fixed: 5.1.1
source:
  - org.apache.rocketmq.broker.controller.ReplicasManager#changeToMaster (takes the SyncStateSet from the controller since 5.1.1)
avoid: null
cause: >-
  A broker that becomes master assumes a SyncStateSet that contains only itself. Without a new election, the controllers keep the former
  set under the same epoch, and can elect a slave that the master did not wait for.
upstream: 6342
references: [https://github.com/apache/rocketmq/issues/6342]
sometimes: true
