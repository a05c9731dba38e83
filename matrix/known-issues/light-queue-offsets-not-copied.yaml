title: Slaves do not copy the offsets of light message queues, so their consumers lose their progress in a failover.
harm: lost
trigger: a master is replaced
role: broker
hits:
  modes: [controller, fixed-roles]
  settings:
    enableLmq: true
affected: '>=4.9.3 <=5.5.1'
seen: [5.3.3]
fixed: null
source:
  - org.apache.rocketmq.broker.slave.SlaveSynchronize#syncConsumerOffset (takes only offsetTable)
  - org.apache.rocketmq.broker.offset.LmqConsumerOffsetManager (keeps these offsets in lmqOffsetTable)
avoid: null
cause: Groups whose names begin with %LMQ% have a separate table. The master sends it, and the slave ignores it.
upstream: 8509
references: [https://github.com/apache/rocketmq/issues/8509, https://github.com/apache/rocketmq/issues/8523, https://github.com/apache/rocketmq/issues/9711]
requirement: CTL-REG-55
proof:
  scenario: light-queue-offset
  on: 5.3.3
shows:
  - scenarios: [light-queue-offset]
    steps: [has that offset]
    failure:
      - { kind: timeout, id: [light-offset-copied], fields: { offset: none|0 } }
note: The reports were closed without a fix. Light message queues exist since 4.9.3. The sources of 4.9.7 and 5.3.3 were checked.
