title: rocketmq_pop_revive_lag_milliseconds is a number of messages, not a time.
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
  - org.apache.rocketmq.broker.metrics.PopMetricsManager#calculatePopReviveLag
avoid: null
ownServer: >-
  Reports 0 (reference-impl/broker/metrics/gauges.ts).
cause: >-
  The gauge is declared in milliseconds, but records how many messages the revive service is behind.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/broker/src/main/java/org/apache/rocketmq/broker/metrics/PopMetricsManager.java]
note: Found in the source; no scenario reproduces it on a release.
