Feature: The main simulated results of fixed roles and DLedger, on real processes
  Run it with --target 5.5.1 --profile documented --no-endings. Controller mode has the measured failovers instead.

  Both scenarios fail. These are the lost messages of each completed run, on two cores of AMD EPYC:

  - fixed roles: 57 on 5.5.1, and 114 on 5.3.3. The default ASYNC_FLUSH allows that, and the slave's copy was not checked.
  - DLedger: 42 and 33 on 5.5.1. On 5.3.3 none, but its slaves were not compared. Each kill stopped writes for 6 to 8 s.

  On two busy cores of Intel Xeon, with the tuned profile, DLedger on 5.5.1 lost 83 messages in one run, and none in one with
  --fixes dledger-queues-keep-truncated-entries. Consumers had received the 83 before they became unreadable.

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
