Feature: Our cluster
  Scenario: we lose no message when the master is killed
    Given the topology "topology.yaml", with traffic
    When the master is killed
    Then another replica becomes master and accepts writes
    When the old master comes back as a slave
    Then no acknowledged message is lost
