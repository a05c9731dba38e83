Feature: A lone master misses its heartbeats
  The first scenario loses messages on 5.5.1, with and without the patches. The second removes the cause.

  @id:lapse-unclean
  Scenario: a lone master is replaced in an unclean election while it keeps running
    Given brokers that wait for every in-sync replica
    And controllers with enableElectUncleanMaster=true
    And a group under one controller, with traffic
    And a producer that knows only the master
    And replication to the slave is cut
    And the slave leaves the SyncStateSet
    When the network from the master to the controllers is cut
    And the scenario waits for 5 s
    And the network is restored
    Then every replica is in the SyncStateSet
    And no message is lost that the settings protect

  @id:lapse-clean
  Scenario: a lone master is not replaced without unclean elections
    Given brokers that wait for every in-sync replica
    And a group under one controller, with traffic
    And a producer that knows only the master
    And replication to the slave is cut
    And the slave leaves the SyncStateSet
    When the network from the master to the controllers is cut
    And the scenario waits for 5 s
    And the network is restored
    Then every replica is in the SyncStateSet
    And no acknowledged message is lost
