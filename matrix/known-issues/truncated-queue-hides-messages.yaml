title: After a failover, a queue can hide new messages because it keeps an outdated minimum offset.
harm: damaged
role: broker
hits:
  modes: [controller]
affected: '>=5.0.0 <=5.5.0'
seen: []
fixed: 5.5.1
source:
  - org.apache.rocketmq.store.ConsumeQueue#correctMinOffset (returns early for a queue without files up to 5.5.0; resets it since 5.5.1)
avoid:
  text: Restart the broker. It then reads the minimum offset from the queue itself.
cause: >-
  A former master truncates its log, which removes all entries of a queue. The queue's old minimum offset stays in memory, while new
  entries start at 0. Consumers are redirected to the old minimum offset, past the new messages.
upstream: 10417
references: [https://github.com/apache/rocketmq/issues/10417, https://github.com/apache/rocketmq/pull/10418]
requirement: CTL-REG-22
sometimes: true
note: The issue and the workaround were derived from the source, not observed. 4.x truncates queues only at startup, before this offset is set.
