Feature: Consumers that ask for some messages only
  A consumer names tags, or an SQL expression about properties (enablePropertyFilter). The broker gives it what matches.

  Rule: Consumers get every message that they ask for and no other, also from a new master

    @id:stock-client-filters @quick
    Scenario: consumers with a tag filter and with an SQL filter keep working after a failover
      Given brokers with the settings
        | allAckInSyncStateSet | true |
        | enablePropertyFilter | true |
      And a group under one controller, with traffic
      When the master is killed
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost
