title: rocketmq_timer_dequeue_latency_milliseconds is in seconds.
harm: untidy
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
  settings:
    metricsExporterType: changed
affected: '>=5.1.0 <=5.3.3'
seen: []
fixed: 5.3.4
source:
  - org.apache.rocketmq.store.metrics.DefaultStoreMetricsManager#init
avoid: null
ownServer: >-
  Reports milliseconds (reference-impl/broker/metrics/gauges.ts).
cause: >-
  The gauge records getDequeueBehind, which divides by 1000.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/store/src/main/java/org/apache/rocketmq/store/metrics/DefaultStoreMetricsManager.java]
note: Found in the source; no scenario reproduces it on a release.
