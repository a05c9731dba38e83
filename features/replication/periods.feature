Feature: The periods of a broker
  Each period is measured from outside, with a lower and an upper bound. Its value differs from those of the other periods.

  @CTL-BRK-08 @syncBrokerMetadataPeriod
  Rule: A broker asks the controllers for its role every syncBrokerMetadataPeriod

    @id:role-period @guide
    Scenario Outline: brokers ask for their role every <period> ms after <history>
      Given brokers with the settings
        | syncBrokerMetadataPeriod     | <period> |
        | syncControllerMetadataPeriod | 3000     |
      And the requests between brokers and controllers are recorded
      And 3 replicas under an embedded controller
      When the group has been through <history>
      Then every replica asks the controllers for its role every <period> ms

      Examples:
        | period | history                                  | id           |
        | 1500   | no fault                                 | new          |
        | 800    | a restart, a failover and a reconnection | after-events |

    @id:role-period-default @guide
    Scenario: brokers ask for their role every 5000 ms by default
      Given brokers whose files lack syncBrokerMetadataPeriod
      And the requests between brokers and controllers are recorded
      And 2 replicas under an embedded controller
      Then every replica asks the controllers for its role every 5000 ms

  @CTL-BRK-10 @syncControllerMetadataPeriod
  Rule: A broker asks the controllers for their leader every syncControllerMetadataPeriod

    @id:leader-period @guide
    Scenario Outline: brokers ask for the leader every <period> ms after <history>
      Given brokers with the settings
        | syncControllerMetadataPeriod | <period> |
        | syncBrokerMetadataPeriod     | 500      |
      And the requests between brokers and controllers are recorded
      And 3 replicas under an embedded controller
      When the group has been through <history>
      Then every replica asks the controllers for their leader every <period> ms

      Examples:
        | period | history                                  | id           |
        | 1500   | no fault                                 | new          |
        | 800    | a restart, a failover and a reconnection | after-events |

    @id:leader-period-default @guide
    Scenario: brokers ask for the leader every 10000 ms by default
      Given brokers whose files lack syncControllerMetadataPeriod
      And the requests between brokers and controllers are recorded
      And 2 replicas under an embedded controller
      Then every replica asks the controllers for their leader every 10000 ms

  @CTL-BRK-09 @checkSyncStateSetPeriod
  Rule: A master removes the slaves that are behind once in each checkSyncStateSetPeriod
    Each slave is behind for too long well before the next check, so two of them leave exactly one period apart.

    Background:
      Given brokers with the settings
        | haMaxTimeSlaveNotCatchup | 1000  |
        | haSendHeartbeatInterval  | 200   |
        | haHousekeepingInterval   | 60000 |

    @id:check-period @guide
    Scenario Outline: a master checks its slaves every <period> ms after <history>
      Given brokers with the settings
        | checkSyncStateSetPeriod | <period> |
      And 3 replicas under an embedded controller
      And the group has been through <history>
      When producers and consumers work
      Then two slaves that are paused one after the other leave the SyncStateSet <period> ms apart

      Examples:
        | period | history                                  | id           |
        | 4000   | no fault                                 | new          |
        | 3000   | a restart, a failover and a reconnection | after-events |
        | 3000   | a switch to a slave and back             | switched     |

    @id:check-period-with-backlog @guide
    Scenario: a master checks its slaves every 8000 ms, when they lack more than the socket buffers hold
      Given brokers with the settings
        | checkSyncStateSetPeriod  | 8000 |
        | haMaxTimeSlaveNotCatchup | 2500 |
      And 3 replicas under an embedded controller, with traffic
      Then two slaves that are paused one after the other, each with a backlog beyond its socket buffers, leave the SyncStateSet 8000 ms apart

    @id:check-period-default @guide
    Scenario: a master checks its slaves every 5000 ms by default
      Given brokers whose files lack checkSyncStateSetPeriod
      And 3 replicas under an embedded controller, with traffic
      Then two slaves that are paused one after the other leave the SyncStateSet 5000 ms apart

  @CTL-BRK-11 @haMaxTimeSlaveNotCatchup
  Rule: A slave leaves the SyncStateSet when it has been behind for haMaxTimeSlaveNotCatchup

    Background:
      Given brokers with the settings
        | checkSyncStateSetPeriod | 200   |
        | haHousekeepingInterval  | 60000 |

    @id:lag-limit @guide
    Scenario Outline: a paused slave leaves the SyncStateSet <limit> ms later, after <history>
      Given brokers with the settings
        | haMaxTimeSlaveNotCatchup | <limit> |
      And 3 replicas under an embedded controller
      And the group has been through <history>
      And producers and consumers work
      When a slave is paused
      Then the slave leaves the SyncStateSet <limit> ms later

      Examples:
        | limit | history                                  | id           |
        | 4000  | no fault                                 | new          |
        | 2500  | a restart, a failover and a reconnection | after-events |

    @id:lag-limit-default @guide
    Scenario: a paused slave leaves the SyncStateSet 15000 ms later by default
      Given brokers whose files lack haMaxTimeSlaveNotCatchup
      And 2 replicas under an embedded controller, with traffic
      When a slave is paused
      Then the slave leaves the SyncStateSet 15000 ms later

    @id:slow-slave-leaves-set @guide
    Scenario: a slave that keeps copying, but lacks more than the socket buffers hold, leaves the SyncStateSet
      Given brokers with the settings
        | haMaxTimeSlaveNotCatchup | 2000 |
      And 2 replicas under an embedded controller, with traffic
      When replication to a slave is limited to 100 KB per second
      And large messages fill the slave's socket buffers
      Then only the master is in the SyncStateSet

    @id:slow-slave-with-small-backlog
    Scenario: a slave that keeps copying, but is always behind for too long, leaves the SyncStateSet
      Given brokers with the settings
        | haMaxTimeSlaveNotCatchup | 2000 |
      And 2 replicas under an embedded controller, with traffic
      When replication to a slave is limited to 100 KB per second
      # Ordinary traffic is slower than this limit. These steps put the slave at least 1 MiB, or 10 s, behind.
      And producers that send large messages as fast as they can
      And the large messages stop
      Then the slave leaves the SyncStateSet
