Feature: Which replica becomes master

  @CTL-CFG-06 @CTL-CFG-07 @enableElectUncleanMaster
  Rule: By default only in-sync replicas are elected

    @id:lagging-slave-not-elected @gate @guide @start
    Scenario: a slave that missed messages is not elected, although no other replica is left
      Given brokers that wait for every in-sync replica
      And a group under one controller, with traffic
      And messages that only the master has
      When the master is killed
      And the slave comes back
      And the controller restarts
      Then no other replica becomes master
      And an operator cannot elect the slave
      And the old master comes back as master
      And no acknowledged message is lost

    @id:lagging-slave-not-elected-after-events @guide
    Scenario: a slave that missed messages is not elected in a group of three, after a restart, a failover and a reconnection
      Given brokers that wait for every in-sync replica
      And 3 replicas under an embedded controller
      And the group has been through a restart, a failover and a reconnection
      And producers and consumers work
      And every replica has the topic of the producers
      And 2 slaves are killed
      And only the master is in the SyncStateSet
      And the master writes 1 KiB
      When the master is killed
      And the slave comes back
      Then no other replica becomes master
      And an operator cannot elect the slave

  Rule: A group without a master gets one when an in-sync replica returns

    @id:returning-slave-elected @gate
    Scenario: a slave that was paused while its master failed is elected when it resumes
      # No time-out removes the paused slave from the SyncStateSet.
      Given brokers with the settings
        | allAckInSyncStateSet     | true  |
        | haMaxTimeSlaveNotCatchup | 60000 |
        | haHousekeepingInterval   | 60000 |
      And 2 replicas under an embedded controller, with traffic
      And every replica has the topic of the producers
      And a slave is paused
      And the slave counts as dead
      When the master is killed
      And no other replica becomes master
      And the slave comes back
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost

  @CTL-CFG-08 @enableElectUncleanMaster
  Rule: Unclean election promotes a replica that missed messages, which are then lost

    @id:unclean-election @guide @gate @start
    Scenario: a slave that missed messages is elected with enableElectUncleanMaster=true
      Given brokers that wait for every in-sync replica
      And controllers with enableElectUncleanMaster=true
      And a group under one controller, with traffic
      And messages that only the master has
      When the master is killed
      And the slave comes back
      Then another replica becomes master and accepts writes
      And only messages that the new master lacked are lost, and they are counted
      And the old master comes back and truncates its log to match the new master

    @id:unclean-election-live
    Scenario: an out-of-sync slave is elected once an operator sets enableElectUncleanMaster=true
      Given brokers that wait for every in-sync replica
      And a group under one controller, with traffic
      And messages that only the master has
      And the master is killed
      And the slave comes back
      And no other replica becomes master
      When an operator sets enableElectUncleanMaster=true on every controller
      Then another replica becomes master and accepts writes
      And only messages that the new master lacked are lost, and they are counted
      And the old master comes back and truncates its log to match the new master

    @id:unclean-election-after-events @guide
    Scenario: a slave that missed messages is elected in a group of three, after a restart, a failover and a reconnection
      Given brokers that wait for every in-sync replica
      And controllers with enableElectUncleanMaster=true
      And 3 replicas under an embedded controller
      And the group has been through a restart, a failover and a reconnection
      And producers and consumers work
      And every replica has the topic of the producers
      And 2 slaves are killed
      And only the master is in the SyncStateSet
      And the master writes 1 KiB
      When the master is killed
      And the slave comes back
      Then another replica becomes master and accepts writes
      And only messages that the new master lacked are lost, and they are counted

  @CTL-DSN-15
  Rule: The in-sync replica with the longest log is elected; with equal logs brokerElectionPriority decides

    @id:priority-election
    Scenario Outline: the <preferred> replica has the best brokerElectionPriority and is elected when all logs are equal
      Given brokers that wait for every in-sync replica
      And the <preferred> replica with brokerElectionPriority=1
      # Otherwise both slaves race for their ids, and a tie could favour the preferred replica in every row.
      And the third replica starts later
      And 3 replicas under an embedded controller, with traffic
      And the new broker starts
      And every replica is in the SyncStateSet
      And every replica reports the same log end to the controllers
      When the master is killed
      Then the <preferred> replica is elected
      And no acknowledged message is lost

      @quick
      Examples:
        | preferred | id     |
        | second    | second |

      Examples:
        | preferred | id    |
        | third     | third |

    @id:priority-election-live
    Scenario Outline: an operator gives the <preferred> replica the best brokerElectionPriority, and it is elected when all logs are equal
      Given brokers that wait for every in-sync replica
      And the third replica starts later
      And 3 replicas under an embedded controller, with traffic
      And the new broker starts
      And every replica is in the SyncStateSet
      And an operator sets brokerElectionPriority=1 on the <preferred> replica
      And every replica reports the same log end to the controllers
      When the master is killed
      Then the <preferred> replica is elected
      And no acknowledged message is lost

      Examples:
        | preferred | id     |
        | second    | second |

      @quick
      Examples:
        | preferred | id    |
        | third     | third |

    @id:longer-log-beats-priority @quick @gate
    Scenario: a replica with a longer log is elected before one with a better brokerElectionPriority
      Given brokers with the settings
        | inSyncReplicas                  | 2     |
        | controllerHeartBeatTimeoutMills | 10000 |
        | haMaxTimeSlaveNotCatchup        | 15000 |
        | haHousekeepingInterval          | 20000 |
      And the second replica with brokerElectionPriority=1
      And 3 replicas under an embedded controller, with traffic
      And every replica has the topic of the producers
      And the second replica is paused
      And the master writes 64 KiB
      And provided that the second replica has not left the SyncStateSet
      When the master is killed
      Then the third replica is elected
      When every replica comes back
      Then every replica is in the SyncStateSet
      And no acknowledged message is lost

    @id:latest-log-length-counts @quick
    Scenario: the controller compares the logs as they are now, and not as they were when each replica started
      Given brokers with the settings
        | inSyncReplicas                  | 2     |
        | controllerHeartBeatTimeoutMills | 10000 |
        | haMaxTimeSlaveNotCatchup        | 15000 |
        | haHousekeepingInterval          | 20000 |
      And 3 replicas under an embedded controller, with traffic
      And every replica has the topic of the producers
      And the master writes 64 KiB
      And the second replica restarts
      And every replica is in the SyncStateSet
      And the second replica is paused
      And the master writes 64 KiB
      And provided that the second replica has not left the SyncStateSet
      When the master is killed
      Then the third replica is elected
      When every replica comes back
      Then every replica is in the SyncStateSet
      And no acknowledged message is lost
