@rocksdb
Feature: Brokers that keep their tables in RocksDB

  @CTL-REG-50
  Rule: A slave stores the topics and consumer groups that it copies

    @id:rocksdb-slave-restarts @gate
    Scenario: a slave with RocksDB keeps its topics and consumer groups when it becomes master and restarts
      Given a group with RocksDB stores
      And topics and consumer groups are created
      And every slave has these topics and consumer groups
      When the master is killed
      And the second replica is elected
      And the second replica restarts as master
      Then the master has these topics and consumer groups

  @CTL-REG-51
  Rule: A slave copies every page of the topic table

    @id:rocksdb-many-topics @gate
    Scenario: a slave with RocksDB copies more than 2,000 topics
      Given a group with RocksDB stores
      When 2100 topics are created
      Then the slave has all of those topics
