title: If the slaves' logs are more than 2 GiB apart, the slave with the shorter log can become master.
harm: lost
role: controller
hits:
  modes: [controller]
  settings:
    enableElectUncleanMaster: true
affected: '>=5.0.0 <=5.5.0'
seen: [5.5.0]
fixed: 5.5.1
source:
  - org.apache.rocketmq.controller.elect.impl.DefaultElectPolicy (the comparison of candidates; the same arithmetic from 5.0.0 to 5.5.0)
avoid:
  text: Set enableElectUncleanMaster=false on the controllers. Members of the SyncStateSet are never that far apart.
  settings: { enableElectUncleanMaster: false }
  fromSource: true
cause: >-
  Candidates are compared by the difference between their maximum offsets, truncated to 32 bits. From 2 GiB on, the sign can be wrong,
  which reverses the order.
upstream: 10578
references: [https://github.com/apache/rocketmq/issues/10578, https://github.com/apache/rocketmq/pull/10579]
proof:
  scenario: longest-log-elected
requirement: CTL-REG-23
# No symptom: the controllers do not log the offsets that they compare, so any wrong order would look the same.
