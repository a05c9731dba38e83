title: During an upgrade, an upgraded slave logs an error whenever it copies topics from an older master.
harm: untidy
role: broker
hits:
  modes: [controller, fixed-roles]
  during: upgrade
affected: '>=5.3.4 <=5.4.0'
seen: [5.4.0]
fixed: 5.5.0
source:
  - org.apache.rocketmq.remoting.protocol.header.GetAllTopicConfigResponseHeader#totalTopicNum (required up to 5.4.0, optional since 5.5.0)
avoid: null
cause: Since 5.3.4, a master reports its number of topics, and a slave logs "Failed field [totalTopicNum] decoding" for a response without it.
upstream: 10168
references: [https://github.com/apache/rocketmq/issues/10168]
requirement: CTL-REG-46
proof:
  scenario: topics-on-upgraded-slave
notReproduced: The report says that the slave copies no topics. A 5.4.0 slave of a 5.3.3 master logged the error, but still copied them.
