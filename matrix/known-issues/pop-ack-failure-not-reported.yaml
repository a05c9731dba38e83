title: A POP acknowledgement that was not stored or replicated is reported as successful, and the message is delivered again.
harm: doubled
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
affected: '>=5.0.0 <=5.5.1'
seen: []
fixed: null
source:
  - org.apache.rocketmq.broker.processor.AckMessageProcessor#appendAck
avoid: null
ownServer: >-
  Returns FLUSH_SLAVE_TIMEOUT (reference-impl/broker/pop/confirmed-replies.ts).
cause: >-
  The broker only logs the result of storing the acknowledgement.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/broker/src/main/java/org/apache/rocketmq/broker/processor/AckMessageProcessor.java]
note: Found in the source; no scenario reproduces it on a release.
