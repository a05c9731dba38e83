title: A consumer group that is reset to a point in time can skip messages that were stored in that same millisecond.
harm: untidy
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
affected: '>=4.0.0 <=5.1.0'
seen: [4.9.7]
fixed: 5.1.1
source:
  - org.apache.rocketmq.store.ConsumeQueue#getOffsetInQueueByTime (read in 4.9.7; the fix is not in 4.9.8, 5.0.0 or 5.1.0)
avoid:
  text: Reset to an earlier time, such as one second before.
cause: The binary search stops at any message with the requested store time, not at the first of them.
references: [https://github.com/apache/rocketmq/issues/4890, https://github.com/apache/rocketmq/pull/6429]
shows:
  - in: audit
    failure:
      - { check: [index], id: [time-lookup], fields: { storeTimes: equal } }
