text: before it stores copied topics
role: broker
reference: true
reachedBy: [demotion, start]
java:
  - releases: '>=4.9.0 <=5.3.1'
    class: org.apache.rocketmq.broker.slave.SlaveSynchronize
    method: syncTopicConfig
    at: INVOKE putAll
  - releases: '>=5.3.2'
    class: org.apache.rocketmq.broker.slave.SlaveSynchronize
    method: syncTopicConfig
    at: INVOKE forEach
