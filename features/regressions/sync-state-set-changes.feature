Feature: Changes of the SyncStateSet whose answer is late or missing

  @CTL-REG-05
  Rule: A master waits for a slave from the moment it asks to add it to the SyncStateSet

    @id:killed-before-set-grows @gate
    Scenario: no message is lost when the master is killed before it applies a larger SyncStateSet
      Given brokers with the settings
        | allAckInSyncStateSet | true |
        | slaveTimeout         | 500  |
      And a group under one controller, with traffic
      And every replica has the topic of the producers
      And a slave is paused
      And only the master is in the SyncStateSet
      And producers and consumers work
      When from now on the master is held before it applies a new SyncStateSet
      And the slave comes back
      And that failpoint is reached
      And the network from the master to the slave is cut
      And the master writes 16 KiB
      And provided that the second replica has not left the SyncStateSet
      And the master is killed
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost

  @CTL-REG-13
  Rule: A master removes both slaves whose connections close during one change

    @id:second-slave-lost-during-shrink @gate
    Scenario: both slaves leave the SyncStateSet when the second is lost during the removal of the first
      # The periodic check would remove the second slave, too.
      Given brokers with the settings
        | allAckInSyncStateSet     | true   |
        | slaveTimeout             | 500    |
        | haMaxTimeSlaveNotCatchup | 600000 |
      And 3 replicas under an embedded controller, with traffic
      When from now on the master is held before it applies a new SyncStateSet
      And 2 slaves cannot reach the brokers
      And that failpoint is reached
      And the SyncStateSet stays the same for 1500 ms
      And the master comes back
      Then sends are acknowledged
      And only the master is in the SyncStateSet

  @CTL-REG-10
  Rule: The periodic check removes a lost slave that the controllers were not told about

    @id:slave-killed-without-controller @gate
    Scenario: a slave that is killed while the controller is down leaves the SyncStateSet afterwards
      # An election would remove the slave, too.
      Given controllers with scanInactiveMasterInterval=600000
      And brokers with the settings
        | allAckInSyncStateSet | true |
        | slaveTimeout         | 500  |
      And a group under one controller, with traffic
      And the SyncStateSet stays the same for 1500 ms
      When every controller is killed
      And a slave is killed
      And the killed controllers restart
      Then sends are acknowledged
      And only the master is in the SyncStateSet
      And provided that the group is still in its first epoch

  @CTL-REG-06
  Rule: A master delivers nothing that a disconnected member of the SyncStateSet lacks

    @id:member-killed-while-master-cut-off @gate
    Scenario: a master that cannot reach the controllers delivers nothing that a killed in-sync slave lacks
      Given brokers with the settings
        | allAckInSyncStateSet            | true   |
        | slaveTimeout                    | 500    |
        | controllerHeartBeatTimeoutMills | 600000 |
      And 3 replicas under an embedded controller, with traffic
      When the master cannot reach the controllers
      And a slave is killed
      Then consumers get no message that the slave lacks
