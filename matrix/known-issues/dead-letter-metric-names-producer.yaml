title: The dead letter metric attributes messages of ordered consumers to a producer group and the retry topic.
harm: untidy
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
  settings:
    metricsExporterType: changed
affected: '>=5.1.0 <=5.5.1'
seen: []
fixed: null
source:
  - org.apache.rocketmq.broker.processor.SendMessageProcessor#handleRetryAndDLQ
avoid: null
ownServer: >-
  Names the consumer group and the original topic (reference-impl/broker/metrics/log-events.ts).
cause: >-
  The labels are taken from the send request by which the client returns the message.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/broker/src/main/java/org/apache/rocketmq/broker/processor/SendMessageProcessor.java]
note: Found in the source; no scenario reproduces it on a release.
