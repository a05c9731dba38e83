Feature: Faults that any implementation of the protocol must survive
  Most of these are counterexamples of the model that docs/development/protocol.md describes.

  Background:
    Given brokers that wait for every in-sync replica

  @CTL-BRK-14
  Rule: One power loss costs no message that a second in-sync replica had

    @id:crashed-slave-returns-first
    Scenario: no message is lost when a slave returns from a power loss before its killed master does
      Given a group under one controller, with traffic
      And every replica has the topic of the producers
      And the scenario waits until 50 more messages are acknowledged
      When the controller is killed
      And the second replica loses power
      And the first replica is killed
      And the controller comes back
      And the second replica comes back
      And the scenario waits for 2 s
      And the first replica comes back
      Then the cluster recovers once all faults are cleared
      And no message is lost that the settings protect

    @id:crashed-slave-has-not-caught-up
    Scenario: no message is lost when the master is killed before a slave that lost power has caught up
      Given brokers with the settings
        | flushCommitLogLeastPages       | 100000 |
        | flushCommitLogThoroughInterval | 600000 |
      And a group under one controller, with traffic
      And the scenario waits until 50 more messages are acknowledged
      And from now on the first replica is held before it proposes a new SyncStateSet
      When the second replica loses power
      And that failpoint is reached
      And from now on the first replica is held before it sends log bytes to a slave
      And the second replica comes back
      And that failpoint is reached
      And the scenario waits for 1 s
      And the first replica is killed
      And the second replica writes 4 KiB, or declines to lead
      Then the cluster recovers once all faults are cleared
      And no message is lost that the settings protect

    @id:crashed-master-restarts-twice
    Scenario: logs converge when a master that lost power restarts again before its slave connects
      Given brokers with the settings
        | controllerHeartBeatTimeoutMills | 10000 |
      And controllers with scanInactiveMasterInterval=5000
      And a group under one controller, with traffic
      And the scenario waits until 50 more messages are acknowledged
      When the controller is killed
      And the first replica loses power
      And the second replica is killed
      And the controller comes back
      And the first replica comes back
      And the first replica writes 128 KiB, or declines to lead
      And the first replica restarts
      And the first replica writes 4 KiB, or declines to lead
      And the second replica comes back
      Then every replica is in the SyncStateSet
      And all replicas have the same epochs and the same log
      And no message is lost that the settings protect

    @id:elected-slave-loses-power
    Scenario: no message is lost when a slave is elected, and loses power before it has taken the role
      Given brokers with the settings
        | flushCommitLogLeastPages       | 100000 |
        | flushCommitLogThoroughInterval | 600000 |
      And a group under one controller, with traffic
      And every replica has the topic of the producers
      And the scenario waits until 50 more messages are acknowledged
      And from now on the second replica is held before it stops copying from its former master
      When the first replica is killed
      And that failpoint is reached
      And the second replica loses power
      And the second replica comes back
      And the second replica writes 4 KiB, or declines to lead
      And the first replica comes back
      Then the cluster recovers once all faults are cleared
      And no acknowledged message is lost

    @id:lone-master-loses-power
    Scenario: a master that loses power after its slave has left the SyncStateSet leads again without it
      Given brokers with the settings
        | flushCommitLogLeastPages       | 100000 |
        | flushCommitLogThoroughInterval | 600000 |
      And a group under one controller, with traffic
      And the scenario waits until 50 more messages are acknowledged
      And the second replica is killed
      And only the master is in the SyncStateSet
      And the scenario waits until 50 more messages are acknowledged
      When the first replica loses power
      And the first replica comes back as master
      Then sends are acknowledged
      And the cluster recovers once all faults are cleared
      And no message is lost that the settings protect

  @CTL-DSN-04
  Rule: Logs converge even if the settings allow a power loss to cost messages

    @id:unclean-master-restarts-twice
    Scenario: with unclean elections, logs converge when a master that lost power leads and restarts without its slave
      Given controllers with enableElectUncleanMaster=true
      And controllers with scanInactiveMasterInterval=5000
      And brokers with the settings
        | controllerHeartBeatTimeoutMills | 10000 |
      And a group under one controller, with traffic
      And the scenario waits until 50 more messages are acknowledged
      When the controller is killed
      And the first replica loses power
      And the scenario waits for 1 s
      And the second replica loses power
      And the controller comes back
      And the first replica comes back as master
      And only the master is in the SyncStateSet
      And the master writes 128 KiB
      And the first replica restarts as master
      And the second replica comes back
      Then every replica is in the SyncStateSet
      And all replicas have the same epochs and the same log

  @CTL-BRK-14
  Rule: A proposal with an unknown outcome neither loses messages nor stops writes

    @id:unanswered-proposal-slave-dies
    Scenario: writes continue when a slave dies after its proposal got no response
      Given brokers with the settings
        | slaveTimeout                    | 500   |
        | controllerHeartBeatTimeoutMills | 10000 |
      And controllers with scanInactiveMasterInterval=5000
      And a group under one controller, with traffic
      And the second replica is paused
      And only the master is in the SyncStateSet
      And sends are acknowledged
      When the controller is paused
      And the second replica comes back
      And the scenario waits for 2 s
      And the second replica is killed
      And the controller is killed
      And the controller comes back
      Then only the master is in the SyncStateSet
      And sends are acknowledged

    @id:late-proposal @gate
    Scenario: no message is lost when a killed master's proposal arrives after its restart
      Given brokers with the settings
        | flushDiskType                   | SYNC_FLUSH |
        | controllerHeartBeatTimeoutMills | 60000      |
        | syncBrokerMetadataPeriod        | 5000       |
        | checkSyncStateSetPeriod         | 5000       |
      And a group under one controller, with traffic
      And every replica has the topic of the producers
      And the second replica is killed
      And only the master is in the SyncStateSet
      # Preparing the fault closes the master's connections.
      And the first replica is killed
      And the connection that carries the next proposal of the first replica will be late
      And the first replica comes back as master
      And the second replica comes back
      When the first replica is killed while that proposal is under way
      And the second replica is paused
      And the first replica comes back as master
      And the scenario waits until 50 more messages are acknowledged
      And the late connection is delivered
      And the scenario waits for 1 s
      And the first replica is killed
      And the second replica comes back
      And the scenario waits for 3 s
      And the first replica comes back
      Then no message is lost that the settings protect

  @CTL-BRK-14
  Rule: syncFromLastFile does not make a power loss cost older messages

    @id:emptied-slave-beside-late-learner
    Scenario: no message is lost when an elected slave loses its whole log, and a learner has only the last file
      Given brokers with the settings
        | flushCommitLogLeastPages       | 100000  |
        | flushCommitLogThoroughInterval | 600000  |
        | mappedFileSizeCommitLog        | 1048576 |
      And the third replica with asyncLearner=true
      And the third replica with syncFromLastFile=true
      And the third replica starts later
      And 3 replicas under an embedded controller, with traffic
      And the master writes 1536 KiB
      And the third replica starts
      And producers stop
      And the third replica has caught up
      And the third replica has a log that begins at the last file of the master's log
      And from now on the second replica is held before it stops copying from its former master
      And the first replica is killed
      And that failpoint is reached
      When the second replica loses power
      And the second replica comes back
      And the first replica comes back
      And the second replica is the master
      And the scenario waits for 3 s
      Then no acknowledged message is lost

    @id:shortened-slave-beside-late-learner
    Scenario: no message is lost when an elected slave loses the end of its log, and a learner has only the last file
      Given brokers with the settings
        | flushCommitLogLeastPages       | 100000 |
        | flushCommitLogThoroughInterval | 600000 |
        | mappedFileSizeCommitLog        | 262144 |
      And the third replica with asyncLearner=true
      And the third replica with syncFromLastFile=true
      And the third replica starts later
      And 3 replicas under an embedded controller, with traffic
      And the scenario waits until 50 more messages are acknowledged
      And the second replica is terminated
      And the second replica comes back
      And the second replica is in the SyncStateSet
      And the master writes 400 KiB
      And the third replica starts
      And producers stop
      And the third replica has caught up
      And the third replica has a log that begins at the last file of the master's log
      And from now on the second replica is held before it stops copying from its former master
      And the first replica is killed
      And that failpoint is reached
      When the second replica loses power
      And the second replica comes back
      And the first replica comes back
      And the second replica is the master
      And the scenario waits for 3 s
      Then no acknowledged message is lost

    @id:emptied-slave-syncs-from-last-file
    Scenario: no message is lost when a power loss empties a slave with syncFromLastFile, which then becomes master
      Given brokers with the settings
        | flushCommitLogLeastPages       | 100000 |
        | flushCommitLogThoroughInterval | 600000 |
        | mappedFileSizeCommitLog        | 262144 |
      And the second replica with syncFromLastFile=true
      And a group under one controller, with traffic
      And the master writes 400 KiB
      When the second replica loses power
      And the second replica comes back
      And the second replica has caught up
      And the scenario waits for 3 s
      And every replica has the topic of the producers
      And every replica is in the SyncStateSet
      And the first replica is killed
      And the second replica is the master
      And the first replica comes back
      Then no message is lost that the settings protect

  @CTL-BRK-14
  Rule: A queue keeps its offsets when all its messages expire

    @id:consumer-of-expired-queue
    Scenario: consumers get the new messages of a queue whose messages expired before the master joined
      Given brokers with the settings
        | flushDiskType           | SYNC_FLUSH |
        | mappedFileSizeCommitLog | 1048576    |
        | fileReservedTime        | 0          |
        | cleanResourceInterval   | 1000       |
      And 2 replicas under an embedded controller, with traffic
      # It has 3 messages.
      And a queue whose messages the slave has copied
      And the master writes 1536 KiB
      And producers stop
      And the master deletes old messages
      And the second replica restarts without its messages
      And the slave has caught up
      And every replica is in the SyncStateSet
      When an operator elects the second replica
      And the second replica is the master
      And every replica is in the SyncStateSet
      And the master is sent 5 direct messages
      Then the master delivers the direct messages
      And a consumer that continues at offset 3 gets 5 direct messages
