Feature: The main simulated results of fixed roles and DLedger, on real processes
  Run it with --target 5.5.1 --profile documented --no-endings. Controller mode has the measured failovers instead.

  Both scenarios can lose messages.

  Scenario: a master with a fixed role keeps what it acknowledged before a power loss
    Given the topology "./fixed-roles.yaml", with traffic
    And the scenario waits until 50 more messages are acknowledged
    When the master loses power
    Then no other replica becomes master
    And the old master comes back as master
    And no acknowledged message is lost

  Scenario: a DLedger group keeps its messages when its masters are killed
    Given the topology "./dledger.yaml", with traffic
    When the master is killed
    Then another replica becomes master and accepts writes
    And the old master comes back as a slave
    When the master is killed
    Then another replica becomes master and accepts writes
    And the old master comes back as a slave
    When the master is killed
    Then another replica becomes master and accepts writes
    And the old master comes back as a slave
    When the master is killed
    Then another replica becomes master and accepts writes
    And the old master comes back as a slave
    And no acknowledged message is lost
    And every replica returns the same messages
