title: The lag latency of a POP group's retry topic is minus 292 million years until a message is retried.
harm: untidy
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
  settings:
    metricsExporterType: changed
affected: '>=5.1.1 <=5.5.1'
seen: []
fixed: null
source:
  - org.apache.rocketmq.broker.metrics.ConsumerLagCalculator#getConsumerLagStats
avoid: null
ownServer: >-
  Reports 0 (reference-impl/broker/metrics/consumer-lag.ts).
cause: >-
  Without a retry topic, the time of the earliest message is Long.MAX_VALUE.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/broker/src/main/java/org/apache/rocketmq/broker/metrics/ConsumerLagCalculator.java]
note: Found in the source; no scenario reproduces it on a release.
