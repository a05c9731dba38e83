title: A proxy exits at start if its file sets metricsExporterType.
harm: stopped
always: true
role: proxy
hits:
  modes: [controller, fixed-roles, dledger, single]
  settings:
    metricsExporterType: set
affected: '5.4.0'
seen: []
fixed: 5.5.0
source:
  - org.apache.rocketmq.proxy.config.ProxyConfig#setMetricsExporterType (the numeric overload was removed in 5.5.0)
avoid:
  text: Remove the line and run without metrics.
cause: 5.4.0 reads the file with a different JSON library. It picks the overloaded setter that takes a number, which fails on a name such as PROM.
references: [https://github.com/apache/rocketmq/issues/9962]
note: Found in the source; not observed on a release.
