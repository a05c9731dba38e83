Feature: Replication of topic and consumer-group configuration
  Slaves copy topics and consumer groups from their master, so that a new master has all of them.

  Background:
    Given brokers that wait for every in-sync replica

  @CTL-REG-01
  Rule: Topics with attributes and consumer groups survive a failover

    @id:typed-topics-after-failover @ending:killed @gate
    Scenario: a new master has the topics with a message type
      Given a group under one controller, with traffic
      When topics with a message type and consumer groups are created
      Then every replica has these topics and consumer groups
      When the master is killed
      Then another replica becomes master and accepts writes
      And the new master has these topics and consumer groups
      And no acknowledged message is lost

  Rule: The request mode of a consumer group survives a failover

    @id:request-mode-survives-failover @gate
    Scenario: a consumer group that an operator has switched to POP on the master stays so after a failover
      Given 2 replicas under an embedded controller, with traffic
      When an operator switches a consumer group to POP
      Then every replica has that consumer group in POP mode
      When the master is killed
      Then another replica becomes master and accepts writes
      And the new master has that consumer group in POP mode
      And no acknowledged message is lost

  Rule: A consumer group that may not read a topic stays forbidden

    @id:read-permission-survives-failover @gate
    Scenario: a consumer group that an operator has forbidden to read on the master stays so after a failover
      Given 2 replicas under an embedded controller, with traffic
      When an operator forbids a consumer group to read
      Then every replica forbids that consumer group to read
      When the master is killed
      Then another replica becomes master and accepts writes
      And the new master forbids that consumer group to read
      And no acknowledged message is lost

    @id:read-permission-survives-restart @gate
    Scenario: a consumer group that an operator has forbidden to read stays so when a lone master is killed
      Given the second replica starts later
      And a group under one controller, with traffic
      When an operator forbids a consumer group to read
      And the master is killed
      Then the old master comes back as master
      And the master forbids that consumer group to read
      And no acknowledged message is lost

  @CTL-PAR-10
  Rule: Acknowledged messages of a new topic have a route after a failover

    @id:new-topics-after-failover
    Scenario: messages of new topics survive when the master is killed right after the topics were created
      Given a group under one controller, with traffic
      When topics are created and get a message each
      And the master is killed
      Then another replica becomes master and accepts writes
      And the new master returns the messages of these topics
      And no acknowledged message is lost

  @CTL-REG-02
  Rule: A slave never drops a topic or consumer group that it has copied

    @id:slaves-keep-topics @quick @gate
    Scenario: slaves keep their topics while the master gets more
      Given a group under one controller, with traffic
      And topics and consumer groups are created
      And every replica has these topics and consumer groups
      When more topics and consumer groups are created
      Then no replica dropped a topic or consumer group meanwhile
      And no acknowledged message is lost

  Rule: A deleted topic stays deleted

    @id:deleted-topic-after-failover
    Scenario: a topic that an operator has deleted does not return with a failover
      Given a group under one controller, with traffic
      When a topic with messages is deleted
      Then every replica lacks the deleted topic
      When the master is killed
      Then another replica becomes master and accepts writes
      When the old master comes back as a slave
      Then every replica lacks the deleted topic

    @id:deleted-topic-after-restart
    Scenario: a deleted topic does not return with a slave that has restarted
      Given a group under one controller, with traffic
      When a topic with messages is deleted
      Then every replica lacks the deleted topic
      When a slave restarts
      And the group is online
      And the master is killed
      Then another replica becomes master and accepts writes
      When the old master comes back as a slave
      Then every replica lacks the deleted topic
