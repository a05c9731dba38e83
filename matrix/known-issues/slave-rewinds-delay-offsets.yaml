title: A lagging slave rewinds the copied progress of delayed messages, and can deliver them again if it becomes master.
harm: doubled
role: broker
hits:
  modes: [controller, fixed-roles]
affected: '>=5.0.0 <=5.1.3'
seen: []
fixed: 5.1.4
source:
  - org.apache.rocketmq.broker.slave.SlaveSynchronize#syncDelayOffset (calls loadWhenSyncDelayOffset since 5.1.4)
avoid: null
cause: >-
  After each copy, the slave limits the offsets to the end of its own schedule queues, and logs "Schedule CQ offset invalid". They stay
  too small until the next copy.
upstream: 7077
references: [https://github.com/apache/rocketmq/issues/7077]
sometimes: true
