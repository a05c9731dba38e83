title: A running master that is removed with mqadmin cleanBrokerMetadata stays master, and its SyncStateSet can no longer change.
harm: stopped
role: controller
hits:
  modes: [controller]
affected: '>=5.1.1 <=5.5.1'
seen: []
fixed: null
source:
  - org.apache.rocketmq.controller.impl.manager.ReplicasInfoManager#handleCleanBrokerDataEvent
avoid:
  text: Elect another master before you remove the broker.
ownServer: >-
  Increases the epoch, and an in-sync slave requests an election (reference-impl/controller/requests/clean-broker-data.ts).
cause: >-
  The broker is removed from the group and its SyncStateSet, but is still recorded as the master.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/controller/src/main/java/org/apache/rocketmq/controller/impl/manager/ReplicasInfoManager.java]
note: Found in the source; no scenario reproduces it on a release.
