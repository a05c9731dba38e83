title: The admin request CLONE_GROUP_OFFSET without a topic reports success and copies no offsets.
harm: untidy
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
affected: '>=4.2.0 <=5.5.1'
seen: []
fixed: null
source:
  - org.apache.rocketmq.broker.processor.AdminBrokerProcessor#cloneGroupOffset
avoid:
  text: Clone the offsets of each topic separately.
ownServer: >-
  Clones the offsets of all topics (reference-impl/broker/offsets/tool-handlers.ts).
cause: The loop over the group's topics passes the request's empty topic.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/broker/src/main/java/org/apache/rocketmq/broker/processor/AdminBrokerProcessor.java]
note: Found in the source of 4.2.0 and later; no scenario reproduces it on a release.
