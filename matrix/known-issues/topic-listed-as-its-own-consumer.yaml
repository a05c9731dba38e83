title: mqadmin topicList -c and statsAll list a topic's name as a consumer group, and omit online groups that have no offset.
harm: untidy
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
affected: 5.3.3
seen: []
fixed: 5.3.4
source:
  - org.apache.rocketmq.broker.client.ConsumerManager#registerConsumer
avoid: null
ownServer: >-
  Lists the online groups (reference-impl/broker/operations/statistics-handlers.ts).
cause: >-
  The table of groups by topic gets the topic's name instead of the group's.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/broker/src/main/java/org/apache/rocketmq/broker/client/ConsumerManager.java]
note: Found in the source; no scenario reproduces it on a release.
