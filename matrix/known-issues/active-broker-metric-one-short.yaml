title: The controllers' metric active_broker_num is too low by one for every group.
harm: untidy
role: controller
hits:
  modes: [controller]
  settings:
    metricsExporterType: PROM
affected: '>=5.2.0 <=5.3.0'
seen: [5.2.0]
fixed: 5.3.1
source:
  - org.apache.rocketmq.controller.impl.heartbeat.DefaultBrokerHeartbeatManager#getActiveBrokersNum (counts from 1 since 5.3.1)
avoid:
  text: Add 1 in dashboards and alerts.
cause: The first active broker of a group is counted as 0.
upstream: 8454
references: [https://github.com/apache/rocketmq/issues/8454]
requirement: CTL-REG-57
proof:
  scenario: active-broker-metric
shows:
  - scenarios: [active-broker-metric]
    steps: [counts every running replica in its metrics]
    failure:
      - { kind: timeout, id: [active-broker-metric], fields: { uncounted: '1' } }
