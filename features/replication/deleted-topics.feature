Feature: Deletion of topics during failures
  An operator deletes a topic only on the master. The deletion must also reach a replica that was down, and outlast a crash.

  Background:
    Given brokers that wait for every in-sync replica

  Rule: A deleted topic stays deleted on a replica that missed the deletion

    @id:deleted-topic-while-slave-is-down
    Scenario: a topic that was deleted while a slave was down does not return when that slave becomes master
      Given a group under one controller, with traffic
      When a slave is killed
      Then the slave leaves the SyncStateSet
      When a topic with messages is deleted
      And the slave comes back
      Then every replica is in the SyncStateSet
      When the master is killed
      Then another replica becomes master and accepts writes
      When the old master comes back as a slave
      Then every replica lacks the deleted topic

  Rule: A deleted topic stays deleted after a crash

    @id:deleted-topic-after-crash
    Scenario: a deleted topic does not return when a lone master is killed
      Given the second replica starts later
      And a group under one controller, with traffic
      When a topic with messages is deleted
      And the master is killed
      Then the old master comes back as master
      And the master lacks the deleted topic
