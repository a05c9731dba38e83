title: A SyncStateSet change that is delayed across a master's restart is still accepted, so the master can wait for too few replicas.
harm: lost
role: controller
hits:
  modes: [controller]
affected: '>=5.0.0 <=5.5.1'
seen: []
fixed: null
source:
  - org.apache.rocketmq.controller.impl.manager.ReplicasInfoManager#alterSyncStateSet
avoid: null
ownServer: >-
  Refuses it, since the master's registration gave the set a new epoch (reference-impl/controller/requests/broker-ids.ts).
cause: >-
  The controller compares only the epochs, and a quick restart changes neither.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/controller/src/main/java/org/apache/rocketmq/controller/impl/manager/ReplicasInfoManager.java]
note: >-
  Found in the source; no scenario reproduces it on a release.
  A fix would begin a new master epoch at each restart. Source patch 15 does that, but was not tested against this issue.
