title: 'The controllers'' role metric does not have the documented values: a leader does not show 3.'
harm: untidy
role: controller
hits:
  modes: [controller]
  settings:
    metricsExporterType: changed
    controllerType: DLedger
affected: '>=5.2.0 <=5.5.1'
seen: []
fixed: null
source:
  - org.apache.rocketmq.controller.metrics.ControllerMetricsManager#recordRole
avoid: null
ownServer: >-
  Reports 3 for a leader, 2 for a follower, 1 for a candidate (reference-impl/controller/metrics/prometheus.ts).
cause: >-
  The metric adds up the differences between roles, and misses the initial one.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/controller/src/main/java/org/apache/rocketmq/controller/metrics/ControllerMetricsManager.java]
note: Found in the source; no scenario reproduces it on a release.
