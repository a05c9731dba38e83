title: When a broker's clock is set forward by a minute, two ordered consumers can get the same queue.
harm: doubled
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
affected: '>=4.2.0 <=5.5.1'
seen: []
fixed: null
source:
  - org.apache.rocketmq.broker.client.rebalance.RebalanceLockManager#isExpired
avoid:
  text: Let NTP slew the clock instead of stepping it.
ownServer: >-
  Uses a monotonic clock (reference-impl/base/clock.ts).
cause: >-
  The age of a queue lock is measured with the wall clock.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/broker/src/main/java/org/apache/rocketmq/broker/client/rebalance/RebalanceLockManager.java]
note: Found in the source of 4.2.0 and later; no scenario reproduces it on a release.
