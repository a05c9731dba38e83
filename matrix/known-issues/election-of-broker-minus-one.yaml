title: mqadmin electMaster with broker id -1 removes a healthy master.
harm: stopped
role: controller
hits:
  modes: [controller]
affected: '>=5.1.1 <=5.5.1'
seen: []
fixed: null
source:
  - org.apache.rocketmq.controller.impl.manager.ReplicasInfoManager#electMaster
avoid:
  text: Specify an existing broker id.
ownServer: >-
  Changes nothing (reference-impl/controller/requests/elect-master.ts).
cause: >-
  No broker has the designated id, and the controller treats -1 as its own request to record that the group has no master.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/controller/src/main/java/org/apache/rocketmq/controller/impl/manager/ReplicasInfoManager.java]
note: Found in the source; no scenario reproduces it on a release.
