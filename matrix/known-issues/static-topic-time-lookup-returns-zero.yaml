title: For a time before the first message of a static topic's queue, the broker returns offset 0 even if the queue starts later.
harm: untidy
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
affected: '>=5.0.0 <=5.5.1'
seen: []
fixed: null
source:
  - org.apache.rocketmq.broker.processor.AdminBrokerProcessor#rewriteRequestForStaticTopic
avoid: null
ownServer: >-
  Gives the queue's first offset (reference-impl/broker/static-topics/logical-requests.ts).
cause: >-
  A physical offset of 0 is not converted to the logical offset.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/broker/src/main/java/org/apache/rocketmq/broker/processor/AdminBrokerProcessor.java]
note: Found in the source; no scenario reproduces it on a release.
