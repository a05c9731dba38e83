Feature: What a broker recovers and sets up when it starts

  @CTL-REG-04
  Rule: A restarted master does not reuse the queue offsets of its unconfirmed messages

    @id:unconfirmed-messages-at-restart @gate
    Scenario: a master with unconfirmed messages loses nothing acknowledged when it restarts in the same epoch
      # An election would reduce the SyncStateSet to the master, which confirms its whole log.
      Given controllers with scanInactiveMasterInterval=600000
      And the first replica with controllerHeartBeatTimeoutMills=60000
      And a group under one controller, with traffic
      And every controller is killed
      And a slave is killed
      And the master writes 4 KiB
      When the master is killed
      And the killed controllers restart
      # Only the controller's scan could depose the master after this check. The master itself may begin a new epoch.
      And provided that the group is still in its first epoch
      And that master comes back as master
      Then only the master is in the SyncStateSet
      And the master writes 16 KiB
      And no acknowledged message is lost

    @id:unconfirmed-messages-at-clean-restart @gate
    Scenario: no message is lost in a failover after a master was stopped with unconfirmed messages
      Given brokers with the settings
        | allAckInSyncStateSet     | true  |
        | haMaxTimeSlaveNotCatchup | 60000 |
        | haHousekeepingInterval   | 60000 |
        | slaveTimeout             | 500   |
      And 2 replicas under an embedded controller, with traffic
      And every replica has the topic of the producers
      And a slave is paused
      And the master writes 16 KiB
      And the slave counts as dead
      And provided that the second replica has not left the SyncStateSet
      When the master is terminated
      And the old master comes back as master
      And the slave comes back
      And every replica is in the SyncStateSet
      And the master writes 16 KiB
      And the master is killed
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost

  @CTL-DSN-12
  Rule: A restarted master withholds the messages that an in-sync slave lacks

    @id:unconfirmed-withheld-after-crash @gate
    Scenario: after a crash, a master neither delivers its unconfirmed messages early nor reuses their queue offsets
      # No time-out causes an election or changes the SyncStateSet.
      Given controllers with scanInactiveMasterInterval=600000
      And brokers with the settings
        | allAckInSyncStateSet            | true  |
        | controllerHeartBeatTimeoutMills | 60000 |
        | haMaxTimeSlaveNotCatchup        | 60000 |
        | haHousekeepingInterval          | 60000 |
      And a group under one controller
      And the master is sent 3 direct messages
      And a slave is paused
      And the master alone stores 6 direct messages
      And every controller is killed
      When the master is killed
      And the killed controllers restart
      And from now on the first replica is held before it proposes a new SyncStateSet
      And provided that the second replica has not left the SyncStateSet
      And provided that the group is still in its first epoch
      And that master comes back as master
      Then the master is alone in a new epoch, or reaches that failpoint and delivers none of the latest direct messages for 2 s
      When the first replica comes back
      And only the master is in the SyncStateSet
      And the master is sent 3 direct messages
      Then the master delivers the direct messages

    @id:unconfirmed-withheld-in-same-epoch
    Scenario: a master that resumes its epoch after a crash withholds its unconfirmed messages
      # No time-out causes an election or changes the SyncStateSet.
      Given controllers with scanInactiveMasterInterval=600000
      And brokers with the settings
        | allAckInSyncStateSet            | true  |
        | controllerHeartBeatTimeoutMills | 60000 |
        | haMaxTimeSlaveNotCatchup        | 60000 |
        | haHousekeepingInterval          | 60000 |
      And a group under one controller
      And the master is sent 3 direct messages
      And a slave is paused
      And the master alone stores 6 direct messages
      And every controller is killed
      When the master is killed
      And the killed controllers restart
      And the old master starts and is held before it proposes a new SyncStateSet
      And the first replica is the master
      And provided that the group is still in its first epoch
      And provided that the second replica has not left the SyncStateSet
      Then the first replica delivers none of the latest direct messages for 2 s
      When the first replica comes back
      And only the master is in the SyncStateSet
      And the master is sent 3 direct messages
      Then the master delivers the direct messages

  @CTL-REG-26
  Rule: Recovery drops a message whose properties were not written

    @id:half-written-message @gate
    Scenario: no message is lost when a slave is killed before it has copied a message's properties and is elected later
      Given brokers that wait for every in-sync replica
      And a group under one controller, with traffic
      And sends are acknowledged
      And producers stop
      When a slave is killed
      And the last message in the log of the slave lacks its properties
      And the slave comes back
      And producers start again
      And every replica is in the SyncStateSet
      And the master is killed
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost

    @id:slave-stopped-mid-message
    Scenario: no message is lost when a lagging slave is restarted cleanly and is elected later
      Given brokers with the settings
        | allAckInSyncStateSet      | true |
        | haFlowControlEnable       | true |
        | maxHaTransferByteInSecond | 200  |
        | slaveTimeout              | 7000 |
      And a group under one controller
      And the master is sent 1 direct message
      And the second replica has stalled replication connections
      And only the master is in the SyncStateSet
      And the master is sent 1 direct tagged message
      And the master delivers the direct messages
      And the second replica comes back
      And the second replica has copied only a part of its properties
      When the second replica is terminated
      And the second replica comes back
      And an operator sets haFlowControlEnable=false on every broker
      And every replica is in the SyncStateSet
      And an operator elects the second replica
      Then the second replica is the master
      And the second replica delivers the direct messages

  @CTL-REG-27 @slow
  Rule: A slow start does not deliver delayed messages again

    @id:slow-store-load
    Scenario: delayed messages are not redelivered when a master needs more than 10 s to load its store
      Given the second replica starts later
      And a group of 2 classic master/slave brokers with a new NameServer without a controller
      And the first delayed message of a level
      And every timer message is delivered once, not before its time
      When the master is terminated
      And the old master starts and is held before it loads its store for 10500 ms
      # A broker begins to deliver delayed messages one second after its start.
      And producers and consumers work for longer than replication may lag
      Then every timer message is delivered once, not before its time

  @CTL-REG-19
  Rule: A broker that starts as a slave can use the transient store pool as master

    @id:store-pool-slave-promoted @gate
    Scenario: a broker with brokerRole=SLAVE and transientStorePoolEnable=true accepts writes as master
      Given brokers with the settings
        | brokerRole               | SLAVE |
        | transientStorePoolEnable | true  |
      And the second replica starts later
      And a group under one controller
      When producers and consumers start
      Then sends are acknowledged

  @CTL-REG-71
  Rule: A DLedger broker that starts as a slave can use the transient store pool as leader

    @id:dledger-store-pool-slave-leads
    Scenario: a DLedger broker with brokerRole=SLAVE and transientStorePoolEnable=true accepts writes as leader
      Given brokers with the settings
        | brokerRole               | SLAVE |
        | brokerId                 | 1     |
        | transientStorePoolEnable | true  |
      And three new brokers in a DLedger group
      When producers and consumers start
      Then sends are acknowledged

  @CTL-REG-20
  Rule: The only member of a SyncStateSet becomes master again after it moves to a new address

    @id:lone-master-moves @gate
    Scenario: a master without slaves is master again after it restarts at another address
      # With a shorter timeout, the heartbeat of a broker without a role can expire between its requests for an election.
      Given brokers with the settings
        | controllerHeartBeatTimeoutMills | 10000 |
      And the second replica starts later
      And a group under one controller
      When the master is killed
      And the SyncStateSet stays the same for 2000 ms
      And it comes back at another address
      Then it is the master
