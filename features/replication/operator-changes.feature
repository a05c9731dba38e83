Feature: An operator's changes to a topic in use
  An operator changes the topic or the consumer group of the traffic, before, between or after faults.

  Background:
    Given brokers that wait for every in-sync replica

  Rule: A topic that is created again has only its new messages

    @id:recreated-topic-after-failover @gate
    Scenario: a new master serves the new messages of a recreated topic, and none of the deleted ones
      Given 2 replicas under an embedded controller, with traffic
      And every replica has the topic of the producers
      When an operator deletes the topic and creates it again
      Then sends are acknowledged
      And every replica has the topic of the producers
      When the master is killed
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost

    @id:recreated-topic-deleted-everywhere
    Scenario: a topic that was deleted on every replica has only its new messages after a failover
      Given 2 replicas under an embedded controller, with traffic
      And every replica has the topic of the producers
      When an operator deletes the topic on every replica and creates it again
      Then sends are acknowledged
      And every replica has the topic of the producers
      When the master is killed
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost

    @id:recreated-topic-slave-away
    Scenario: a slave that was down when a topic was recreated serves only its new messages
      Given 2 replicas under an embedded controller, with traffic
      And every replica has the topic of the producers
      When a slave is killed
      Then the slave leaves the SyncStateSet
      When an operator deletes the topic and creates it again
      And the slave comes back
      Then every replica is in the SyncStateSet
      When the master is killed
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost

  Rule: A change of queues or offsets loses no message

    @id:traffic-change-before-failover
    Scenario Outline: no message is lost when an operator <change>, and the master is killed
      Given 2 replicas under an embedded controller, with traffic
      When an operator <change>
      Then sends are acknowledged
      And every replica has the topic of the producers
      When the master is killed
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost

      Examples:
        | change                               | id            |
        | doubles the queues of the topic      | more-queues   |
        | halves the write queues of the topic | fewer-queues  |
        | deletes the consumer's group         | deleted-group |
        | resets the consumer's offsets        | reset-offsets |
