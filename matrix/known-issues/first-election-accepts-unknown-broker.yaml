title: A group's first election accepts any broker id, so a typo in mqadmin electMaster can leave it without a master.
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
  text: Let the brokers of a new group request their first election.
ownServer: >-
  Refuses an unknown id with code 2010 (reference-impl/controller/requests/elect-master.ts).
cause: >-
  The first election takes the requested id without checking that such a broker is registered.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/controller/src/main/java/org/apache/rocketmq/controller/impl/manager/ReplicasInfoManager.java]
note: Found in the source; no scenario reproduces it on a release.
