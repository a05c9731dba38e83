title: With RocksDB, a former slave that restarts as master has lost the topics and consumer groups that it had copied.
harm: stopped
role: broker
hits:
  modes: [controller, fixed-roles]
  settings:
    storeType: defaultRocksDB
affected: '>=5.1.4 <=5.3.1'
seen: [5.2.0]
fixed: 5.3.2
source:
  - org.apache.rocketmq.broker.slave.SlaveSynchronize#syncTopicConfig (writes through the topic manager since 5.3.2)
  - org.apache.rocketmq.broker.slave.SlaveSynchronize#syncSubscriptionGroupConfig (the same for groups)
avoid:
  text: Create the topics and consumer groups again on a new master before it restarts.
cause: >-
  The slave puts the copied entries into its tables in memory. RocksDB stores only entries that are written one by one through the
  managers.
upstream: 9206
references: [https://github.com/apache/rocketmq/issues/9206]
requirement: CTL-REG-50
proof:
  scenario: rocksdb-slave-restarts
shows:
  # A replica has copied the topics, and finds none of them in RocksDB when it starts again.
  - scenarios: [rocksdb-slave-restarts]
    steps: [the master has these topics and consumer groups]
    log: '^(?![^]*load exist local topic.*topicName=Copied-)[^]*Update slave topic config from master'
    failure:
      - { kind: assertion, id: [tables-complete] }
