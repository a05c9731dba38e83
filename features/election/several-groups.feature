Feature: Several groups under one controller
  The faults are in the first group. The second shares its controller, its NameServer and a topic.

  Background:
    Given brokers that wait for every in-sync replica
    And two groups under an embedded controller, with traffic
    And traffic on a topic that every group serves

  @CTL-DEP-05
  Rule: A failure in one group does not affect the others

    @id:other-group-survives-loss
    Scenario: a group keeps working while every replica of another group is down
      When every replica is killed
      Then the other groups keep their masters, routes and traffic
      When every replica comes back
      Then the group is online
      And no acknowledged message is lost

    @id:other-group-survives-failover
    Scenario: a group keeps its master while the paused master of another group is replaced
      When the master is paused
      Then another replica becomes master and accepts writes
      And the other groups keep their masters, routes and traffic
      And no acknowledged message is lost
