Feature: Brokers that lose their disk
  A broker comes back with an empty store. It may have kept its broker id, which can be stored on another disk.

  Background:
    Given brokers that wait for every in-sync replica
    And a group under one controller, with traffic

  @CTL-BRK-14
  Rule: A broker that lost its disk copies the whole log before it can take over

    @id:slave-loses-disk
    Scenario: a slave that restarts without its data has every message when it takes over
      When a slave restarts without its data
      Then the slave has a new broker id, and its old one counts as dead
      And every replica is in the SyncStateSet
      When the master is killed
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost

    @id:slave-loses-messages
    Scenario: a slave that comes back with its id and without its messages has every message when it takes over
      Given a slave is killed
      And the slave leaves the SyncStateSet
      When the slave comes back without its messages
      Then every replica is in the SyncStateSet
      When the master is killed
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost

    @id:master-loses-disk
    Scenario: a master that restarts without its data becomes a slave, and has every message when it takes over again
      When the master restarts without its data
      Then another replica becomes master and accepts writes
      And the old master has a new broker id, and its old one counts as dead
      And every replica is in the SyncStateSet
      When the master is killed
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost

  @CTL-CFG-07
  Rule: A broker that lost its disk does not inherit its place in the SyncStateSet

    @id:in-sync-slave-loses-disk
    Scenario: a slave that lost its data while it was in the SyncStateSet is not elected
      Given every controller is killed
      And the master and a slave are killed together
      When the killed controllers restart
      And the slave comes back without its data
      Then no other replica becomes master
      When that master comes back as master
      Then sends are acknowledged
      And all replicas have the same epochs and the same log
      And no acknowledged message is lost

    @id:in-sync-slave-loses-messages
    Scenario: a slave that lost its messages while it was in the SyncStateSet copies them from the master
      Given every controller is killed
      And a slave is killed
      When the slave comes back without its messages
      And the killed controllers restart
      Then all replicas have the same epochs and the same log
      And no acknowledged message is lost

  Rule: A slave truncates its log only to an epoch that it shares with its master

    @id:slave-with-empty-epoch-file
    Scenario: a slave whose epoch file is empty starts, and catches up
      When a slave restarts with an empty epoch file
      Then every replica is in the SyncStateSet
      And no acknowledged message is lost

    @id:slave-with-foreign-epoch
    Scenario: a slave that shares no epoch with its master stays out until its store is emptied
      Given a slave is killed
      And the slave leaves the SyncStateSet
      When the slave restarts with the epoch file of another log
      Then the slave stays outside the SyncStateSet
      When the slave is killed
      And the slave comes back without its messages
      Then every replica is in the SyncStateSet
      And no acknowledged message is lost
