Feature: Master epochs and logs after a failover
  Each master writes under a new epoch. Other replicas truncate what the new master does not have.

  @CTL-DSN-01 @CTL-DSN-02 @CTL-DSN-05 @CTL-DSN-07 @CTL-OPS-03
  Rule: Each new master has a larger epoch that starts at its log end, and all replicas store the same list

    @id:five-failovers
    Scenario: each new master starts a larger epoch when the master changes 5 times under traffic
      Given brokers that wait for every in-sync replica
      And 2 replicas under an embedded controller, with traffic
      When the master changes 5 times under traffic
      Then each new master has a larger epoch, which starts at its log end
      And all replicas have the same epochs and the same log
      And no acknowledged message is lost

    @id:two-idle-failovers @gate
    Scenario: replicas have the same epochs and log after two master changes without a message
      Given brokers that wait for every in-sync replica
      And 2 replicas under an embedded controller, with traffic
      And producers stop
      When the master changes 2 times without a message
      Then all replicas have the same epochs and the same log
      And every replica has an epoch list that ends with the epoch of the master
      And no acknowledged message is lost

  @CTL-DSN-04 @CTL-DSN-05
  Rule: A replaced master truncates its log to match the new master

    @id:old-master-truncates @quick
    Scenario: an old master that returns with a longer log truncates it to match the new master
      Given brokers with the settings
        | allAckInSyncStateSet | true |
        | slaveTimeout         | 500  |
      And a group under one controller, with traffic
      And every replica has the topic of the producers
      And every controller is killed
      And a slave is killed
      And the master writes 4 KiB
      When the master is killed
      And the killed controllers restart
      And the slave comes back
      Then another replica becomes master and accepts writes
      And the old master comes back and truncates its log to match the new master
      And no acknowledged message is lost

    @id:empty-epoch-loss
    Scenario: no message is lost when a new master dies before it has replicated anything and is elected again
      Given brokers with the settings
        | allAckInSyncStateSet         | true  |
        | timerEnableRetryUntilSuccess | true  |
        | slaveTimeout                 | 500   |
        | haHousekeepingInterval       | 60000 |
        | haMaxTimeSlaveNotCatchup     | 60000 |
      And a group under one controller, with traffic
      And every replica has the topic of the producers
      And producers stop
      And the master changes 1 times without a message
      And every replica is in the SyncStateSet
      And the scenario waits for 3 s
      When from now on the master is held before it sends log bytes to a slave
      And producers start again
      And that failpoint is reached
      And the master writes 4 KiB
      And the master is killed
      And the first replica is the master
      And producers and consumers work
      And the second replica comes back
      And every replica is in the SyncStateSet
      And the master is killed
      Then the second replica is the master
      And no acknowledged message is lost

  @CTL-DSN-03
  Rule: No half-written message is served after a failover

    @id:killed-mid-write @quick
    Scenario: no half-written message remains when the master is killed during a write
      Given brokers that wait for every in-sync replica
      And 2 replicas under an embedded controller, with traffic
      And producers that send large messages as fast as they can
      When the master is killed
      And the large messages stop
      And the last message in its log is only half written
      Then another replica becomes master and accepts writes
      And the old master comes back as a slave
      When the master is killed
      Then another replica becomes master and accepts writes
      And the old master comes back as a slave
      And all replicas have the same epochs and the same log
      And every replica has only whole messages in its log
      And no acknowledged message is lost

  @CTL-BRK-12 @storePathEpochFile
  Rule: The epoch list survives a restart

    @id:epoch-file @guide
    Scenario: brokers keep their epochs in the file at storePathEpochFile through a restart
      Given brokers that wait for every in-sync replica
      And brokers with the settings
        | storePathEpochFile | epochs/list |
      And 2 replicas under an embedded controller, with traffic
      And the master changes 2 times under traffic
      Then every replica has its epochs in its epoch file
      When a slave restarts
      Then the slave keeps the earlier entries of the epoch list

    @id:epochs-survive-restart
    Scenario: every broker keeps its epoch list through a restart
      Given brokers that wait for every in-sync replica
      And 2 replicas under an embedded controller, with traffic
      And the master changes 2 times under traffic
      When every replica is killed
      And every replica comes back
      Then every replica is in the SyncStateSet
      And every replica keeps the earlier entries of the epoch list
      And every replica has its epochs in its epoch file
      When the master is killed
      Then another replica becomes master and accepts writes
      And the old master comes back as a slave
      And all replicas have the same epochs and the same log
      And no acknowledged message is lost

    @id:epoch-file-after-events @guide
    Scenario: brokers write their epochs to storePathEpochFile after a restart, a failover and a reconnection
      Given brokers with the settings
        | storePathEpochFile | history/epochs |
      And 3 replicas under an embedded controller
      When the group has been through a restart, a failover and a reconnection
      And the group has been through a failover
      Then every replica has its epochs in its epoch file

    @id:epoch-file-default @guide
    Scenario: by default the epoch file is in the store folder
      Given 2 replicas under an embedded controller
      Then the master has its epochs in its epoch file

  @CTL-PAR-10
  Rule: With allAckInSyncStateSet and without unclean election no acknowledged message is lost

    @id:three-masters-killed @ending:planned
    Scenario: no message is lost when three masters are killed one after the other
      Given brokers that wait for every in-sync replica
      And 3 replicas under an embedded controller, with traffic
      When 3 masters are killed one after the other, and each comes back
      Then all replicas have the same epochs and the same log
      And no acknowledged message is lost

    @id:master-returns-while-sends-wait @gate
    Scenario: no message is lost when a master is replaced while sends wait and is elected again before they time out
      Given brokers with the settings
        | allAckInSyncStateSet     | true  |
        | haMaxTimeSlaveNotCatchup | 60000 |
        | haHousekeepingInterval   | 60000 |
        | slaveTimeout             | 30000 |
      And 2 replicas under an embedded controller, with traffic
      When sends wait for a slave that receives nothing
      And an operator elects the slave, and then the old master again
      Then all replicas have the same epochs and the same log
      And no acknowledged message is lost

  @CTL-RIP-04 @CTL-REG-19
  Rule: The transient store pool works in controller mode

    @id:store-pool-failover @gate
    Scenario: a killed master with transientStorePoolEnable=true is replaced without message loss
      Given brokers with the settings
        | allAckInSyncStateSet     | true |
        | transientStorePoolEnable | true |
      And 2 replicas under an embedded controller, with traffic
      When the master is killed
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost

  @CTL-REG-14
  Rule: Replication continues when the same master gets a new epoch

    @id:master-reelected @gate
    Scenario: replication continues when the controllers lose their connection to the master and elect it again
      Given the second replica with asyncLearner=true
      And 2 replicas under an embedded controller, with traffic
      When the network from the master to the controllers is cut
      And the master counts as dead
      And the network is restored
      Then the same replica is master with a newer epoch
      And producers and consumers work
      And all replicas have the same epochs and the same log
      And no acknowledged message is lost

    @id:reelected-while-replicating @gate
    Scenario: replication continues when a master that is elected again is slow to record its epoch
      Given the second replica with asyncLearner=true
      And 2 replicas under an embedded controller, with traffic
      And from now on the master is delayed before it records the epoch of its re-election
      When the network from the master to the controllers is cut
      And the master counts as dead
      And the network is restored
      And that failpoint is reached
      Then the same replica is master with a newer epoch
      And the first replica has an epoch list that ends with the epoch of the master
      And producers and consumers work
      And all replicas have the same epochs and the same log
      And no acknowledged message is lost

  @CTL-REG-18
  Rule: Messages that a replaced master truncated do not come back

    @id:killed-after-truncation
    Scenario: replicas have the same log after an old master is killed right after truncating its log
      Given brokers with the settings
        | allAckInSyncStateSet | true |
        | slaveTimeout         | 500  |
      And a group under one controller, with traffic
      And every replica has the topic of the producers
      And every controller is killed
      And a slave is killed
      And the master writes 4 KiB
      And the master is killed
      And the killed controllers restart
      And the slave comes back
      And another replica becomes master and accepts writes
      When the old master starts
      And it is killed right after it truncated its log
      And it comes back
      And every replica is in the SyncStateSet
      And the master is killed
      Then another replica becomes master and accepts writes
      And the old master comes back as a slave
      And all replicas have the same epochs and the same log
      And no acknowledged message is lost

  Rule: Logs converge when a master loses unflushed messages and resumes in the same epoch

    @id:master-resumes-with-shorter-log @longest-log-leads @gate
    Scenario: no message that the slave has is lost when the master returns from a power loss before an election
      Given brokers that wait for every in-sync replica
      And 2 replicas under an embedded controller, with traffic
      And the master has a stalled disk
      And the scenario waits until 50 more messages are acknowledged
      When the master and the leading controller lose power together
      And the second replica is paused
      And the controller comes back
      And that master comes back
      And that master writes 4 KiB, or declines to lead
      And the second replica comes back
      Then no message is lost that the settings protect

    @id:master-and-controller-lose-power @quick
    Scenario: replicas have the same log after the master and the controller lose power together
      Given brokers that wait for every in-sync replica
      And 2 replicas under an embedded controller, with traffic
      And the master has a stalled disk
      And the scenario waits until 50 more messages are acknowledged
      When the master and the leading controller lose power together
      # The slave has flushed messages that the master has lost. It returns only after the master has written others at the same offsets.
      # The settings allow that loss only if the slave loses power too; otherwise, see the scenario above.
      And the scenario waits for 1 s
      And the second replica loses power
      And the controller comes back
      And that master comes back
      And that master writes 256 KiB, or declines to lead
      Then the cluster recovers once all faults are cleared
      And all replicas have the same epochs and the same log
      And no message is lost that the settings protect

    @id:slave-outlives-master-and-controller
    Scenario: replicas have the same log after the master and the controller lose power while the slave keeps running
      Given brokers that wait for every in-sync replica
      And 2 replicas under an embedded controller, with traffic
      When the master and the leading controller lose power together
      # The slave has messages that the master has lost. It resumes only after the master has written others at the same offsets.
      And the second replica is paused
      And the controller comes back
      And that master comes back
      And that master writes 256 KiB, or declines to lead
      Then the cluster recovers once all faults are cleared
      And all replicas have the same epochs and the same log
      And no message is lost that the settings protect

  @CTL-PAR-10 @CTL-BRK-20
  Rule: With allAckInSyncStateSet and SYNC_FLUSH every acknowledged message survives a power loss

    @id:both-replicas-lose-power
    Scenario: no message is lost when the master and then its slave lose power, flushDiskType=SYNC_FLUSH
      Given brokers with the settings
        | allAckInSyncStateSet | true       |
        | flushDiskType        | SYNC_FLUSH |
      And a group under one controller, with traffic
      When the master and the leading controller lose power together
      And they come back
      Then the cluster recovers once all faults are cleared
      # Without a controller the slave stays in the SyncStateSet.
      When the controller is killed
      And a slave loses power
      And the master is killed
      And the controller comes back
      And the slave comes back
      Then another replica becomes master and accepts writes
      And the old master comes back as a slave
      And all replicas have the same epochs and the same log
      And no acknowledged message is lost

  @CTL-PAR-10
  Rule: A slave catches up with a master that has restarted in the same epoch

    @id:slave-behind-resumed-master @gate
    Scenario: a slave that is behind rejoins a master that restarted before the controller replaced it
      Given brokers with the settings
        | allAckInSyncStateSet            | true  |
        | slaveTimeout                    | 500   |
        | controllerHeartBeatTimeoutMills | 10000 |
      And controllers with scanInactiveMasterInterval=600000
      And a group under one controller, with traffic
      And every replica has the topic of the producers
      And the controller is killed
      And the second replica is killed
      And the master writes 4 KiB
      When the first replica is killed
      And the controller comes back
      # Only the controller's scan could depose the master after this check. The master itself may begin a new epoch.
      And provided that the group is still in its first epoch
      And the first replica comes back as master
      And the second replica comes back
      Then all replicas have the same epochs and the same log
      And no acknowledged message is lost

    @id:master-resumes-later-epoch
    Scenario: replicas have the same epochs after the master of the second epoch restarted before the controller replaced it
      Given brokers with the settings
        | allAckInSyncStateSet            | true  |
        | controllerHeartBeatTimeoutMills | 10000 |
      And controllers with scanInactiveMasterInterval=60000
      And a group under one controller, with traffic
      And every replica has the topic of the producers
      And the master is killed
      And another replica becomes master and accepts writes
      And the old master comes back as a slave
      And producers and consumers work
      When the controller is killed
      And the second replica is killed
      And the first replica is killed
      And the controller comes back
      And the second replica comes back as master
      And the first replica comes back
      Then all replicas have the same epochs and the same log
      And no acknowledged message is lost

  @CTL-PAR-10
  Rule: A restarted master waits for members of the SyncStateSet that have not come back

    @id:killed-twice-without-slave
    Scenario: no message is lost when all servers are killed and the master is killed again before its slave is back
      Given brokers with the settings
        | allAckInSyncStateSet            | true  |
        | slaveTimeout                    | 500   |
        | checkSyncStateSetPeriod         | 60000 |
        | controllerHeartBeatTimeoutMills | 10000 |
      And 2 replicas under an embedded controller, with traffic
      And every replica has the topic of the producers
      When the controller is killed
      And the second replica is killed
      And the first replica is killed
      And the controller comes back
      And the first replica comes back as master
      And the master writes 32 KiB
      And the master is killed
      And the second replica comes back
      Then another replica becomes master if it is in the SyncStateSet
      And the cluster recovers once all faults are cleared
      And no acknowledged message is lost

  @CTL-DSN-04 @CTL-DSN-05
  Rule: A replica truncates every epoch that the master does not have

    @id:truncate-into-common-epoch @ending:killed
    Scenario: a replica truncates two epochs of its own and the end of the last common one
      Given brokers that wait for every in-sync replica
      And controllers with enableElectUncleanMaster=true
      And a group under one controller, with traffic
      And messages that only the master has
      And the master is killed
      And that master counts as dead
      And that master comes back as master
      And sends are acknowledged
      And the master is killed
      And that master counts as dead
      And that master comes back as master
      And sends are acknowledged
      When the master is killed
      And the second replica comes back
      Then another replica becomes master and accepts writes
      And the old master comes back as a slave
      And the master is killed
      And another replica becomes master and accepts writes
      And the old master comes back as a slave
      And all replicas have the same epochs and the same log
      And every replica returns the same messages
      And no message is lost that the settings protect

    @id:truncate-overlapping-epochs
    Scenario: a replica truncates two epochs of its own that begin before the master's common epoch ends
      Given brokers that wait for every in-sync replica
      And controllers with enableElectUncleanMaster=true
      And a group under one controller, with traffic
      And messages that only the master has
      And the master writes 16 KiB
      And the master is killed
      And the second replica comes back
      And another replica becomes master and accepts writes
      And the master is killed
      And that master counts as dead
      And that master comes back as master
      And sends are acknowledged
      When the master is killed
      And the first replica comes back
      Then another replica becomes master and accepts writes
      And the old master comes back as a slave
      And the master is killed
      And another replica becomes master and accepts writes
      And the old master comes back as a slave
      And all replicas have the same epochs and the same log
      And every replica returns the same messages
      And no message is lost that the settings protect
