title: Allowing a consumer group to read one forbidden topic again allows it to read all of them.
harm: exposed
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
affected: '>=5.0.0 <=5.5.1'
seen: []
fixed: null
source:
  - org.apache.rocketmq.broker.subscription.SubscriptionGroupManager#updateForbiddenValue
avoid:
  text: Forbid the other topics again afterwards.
ownServer: >-
  Unblocks only that one (reference-impl/broker/groups/forbidden-topics.ts).
cause: >-
  The broker removes the group's whole entry instead of the one topic.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/broker/src/main/java/org/apache/rocketmq/broker/subscription/SubscriptionGroupManager.java]
note: Found in the source; no scenario reproduces it on a release.
