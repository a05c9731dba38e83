Feature: Crashes while a replica truncates its log

  @CTL-REG-18
  Rule: Truncated messages do not come back after a crash during the copy that follows

    @id:killed-between-truncation-and-copy @gate
    Scenario: no message is lost when an old master is killed between truncating and copying, and is elected later
      Given brokers with the settings
        | allAckInSyncStateSet     | true  |
        | slaveTimeout             | 500   |
        | haHousekeepingInterval   | 60000 |
        | haMaxTimeSlaveNotCatchup | 60000 |
      And a group under one controller, with traffic
      And every replica has the topic of the producers
      And every controller is killed
      # From 5.4.0 on, a master acknowledges alone once the connection of its slave closes.
      And a slave is paused
      And the master writes 4 KiB
      And the master is killed
      And the slave is killed
      And provided that the first replica has messages that the second replica lacks
      And the killed controllers restart
      And the slave comes back
      And another replica becomes master and accepts writes
      And producers and consumers work
      When the old master starts and is killed before it appends copied bytes
      And it comes back
      And every replica is in the SyncStateSet
      And the master is killed
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost

    @id:killed-before-queues-are-rewritten @gate
    Scenario: the new master's messages survive when an old master is killed before it has rewritten its queues, and is elected later
      Given brokers that wait for every in-sync replica
      And controllers with enableElectUncleanMaster=true
      And a group under one controller, with traffic
      And messages that only the master has
      And the master writes 16 KiB
      # After a kill, recovery would reach the failpoint below.
      And the master is terminated
      And the slave comes back
      And another replica becomes master and accepts writes
      And the master writes 64 KiB
      When the old master starts and is held before it dispatches a message
      And every replica is in the SyncStateSet
      And the old master is killed
      And it comes back
      And every replica is in the SyncStateSet
      And the master is killed
      Then another replica becomes master and accepts writes
      And only messages of the first master are lost

  @CTL-REG-25
  Rule: A master that is replaced while it runs truncates its unconfirmed messages without delay

    @id:slow-master-replaced @gate
    Scenario: a master with a slow network catches up after an operator replaces it
      Given brokers that wait for every in-sync replica
      And a group under one controller, with traffic
      And every replica has the topic of the producers
      When the master has a slow network
      And sends are acknowledged
      And an operator elects a slave
      Then another replica becomes master and accepts writes
      And all replicas have the same epochs and the same log
