title: With RocksDB and more than 2,000 topics or consumer groups, slaves lack some of them.
harm: stopped
role: broker
hits:
  modes: [controller, fixed-roles]
  settings:
    storeType: defaultRocksDB
affected: '>=5.3.4 <=5.4.0'
seen: [5.4.0]
fixed: 5.5.0
source:
  - org.apache.rocketmq.broker.topic.TopicConfigManager#subTopicConfigTable (paging was added in 5.3.4)
avoid: null
cause: >-
  Slaves copy tables in pages of 2,000. The master compares the version that it sent from RocksDB with another one in memory, concludes
  that the table has changed, and answers every request with the first page.
upstream: 10195
references: [https://github.com/apache/rocketmq/issues/10195]
requirement: CTL-REG-51
proof:
  scenario: rocksdb-many-topics
shows:
  - scenarios: [rocksdb-many-topics]
    steps: [has all of those topics]
    failure:
      - { kind: timeout, id: [many-topics-copied], fields: { copied: '19\d\d|2000' } }
note: The cause is taken from the upstream fix.
