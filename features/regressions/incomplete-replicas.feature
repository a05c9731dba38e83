Feature: Replicas that return with an incomplete store
  A replica can lack part of its log or of its queues, and still be elected. Only then does the loss show.

  Background:
    Given brokers that wait for every in-sync replica

  @CTL-BRK-14
  Rule: A replica that lost only its commit log has every message when it is in sync again

    @id:new-log-disk @gate
    Scenario: a slave that gets a new commit log disk in the first epoch has every message when it takes over
      Given a group under one controller, with traffic
      And every replica has the topic of the producers
      And all replicas have the same epochs and the same log
      # A clean shutdown writes the confirm offset to the checkpoint.
      When a slave is terminated
      And the slave leaves the SyncStateSet
      And the slave comes back without its commit log
      And every replica is in the SyncStateSet
      And all replicas have the same epochs and the same log
      And the master is killed
      And producers start again
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost

    @id:new-log-disk-after-failover @gate
    Scenario: a slave of an idle group that gets a new commit log disk after a failover has every message when it takes over
      Given a group under one controller, with traffic
      And every replica has the topic of the producers
      And all replicas have the same epochs and the same log
      And an operator elects the second replica
      And the second replica is the master
      And producers start again
      And sends are acknowledged
      And every replica is in the SyncStateSet
      And every replica has an epoch list that ends with the epoch of the master
      And producers stop
      When a slave is killed
      And the slave leaves the SyncStateSet
      And the slave comes back without its commit log
      And every replica is in the SyncStateSet
      And the master is killed
      And producers start again
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost

  @CTL-BRK-14
  Rule: A power loss costs no message that the settings protect

    @id:power-loss-after-new-log-file @slow @gate
    Scenario: a master that loses power soon after it began a log file has every message when it takes over again
      # By default, a quiet queue stays unflushed for up to 60 s. The last two settings take that race out of the scenario.
      Given brokers with the settings
        | mappedFileSizeCommitLog           | 1048576 |
        | flushConsumeQueueLeastPages       | 1000    |
        | flushConsumeQueueThoroughInterval | 600000  |
      And a group under one controller, with traffic
      # This step lasts until more than one log file is full.
      And producers that send large messages as fast as they can
      And the large messages stop
      # Recovery skips earlier files only if the last one began 3 s before the checkpoint.
      And the scenario waits for 4 s
      And the scenario waits until 50 more messages are acknowledged
      And producers stop
      # ASYNC_FLUSH may lose the messages of the last 10 s.
      And the scenario waits for 11 s
      When the master loses power
      And producers start again
      And another replica becomes master and accepts writes
      And the old master comes back as a slave
      And the master is killed
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost

    @id:slave-first-after-power-loss @gate
    Scenario: with SYNC_FLUSH, no message is lost when both replicas lose power and the slave starts first
      Given brokers with the settings
        | flushDiskType | SYNC_FLUSH |
      And a group under one controller, with traffic
      And every replica has the topic of the producers
      # Without a controller, the slow slave stays in the SyncStateSet.
      And every controller is killed
      And a slave has a slow disk
      And the scenario waits until 50 more messages are acknowledged
      When the master and a slave lose power together
      And the killed controllers restart
      And the slave comes back
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost

  @CTL-BRK-14
  Rule: A former master keeps no trace of the messages that its successor lacks

    @id:quiet-queue-after-truncation
    Scenario: a queue that was quiet while a former master truncated it and restarted has its later messages
      Given brokers with the settings
        | haHousekeepingInterval   | 60000 |
        | haMaxTimeSlaveNotCatchup | 60000 |
      And a group under one controller, with traffic
      And every replica has the topic of the producers
      And producers stop
      And the master is sent 3 direct messages
      And every controller is killed
      # From 5.4.0 on, a master confirms messages alone once the connection of its slave closes.
      And a slave is paused
      And the first replica alone stores 6 direct messages
      And the master is terminated
      And the slave is killed
      And the killed controllers restart
      And the slave comes back
      And producers start again
      And another replica becomes master and accepts writes
      And the master writes 16 KiB
      And producers stop
      And the old master comes back as a slave
      And the first replica has overwritten what it alone stored
      When the first replica is terminated
      And the first replica comes back as a slave
      And all replicas have the same epochs and the same log
      And the master is sent 10 direct messages
      And every replica is in the SyncStateSet
      And the master is killed
      Then the first replica is the master
      And the master delivers the direct messages

    @id:replaced-while-locking
    Scenario: no message is lost when a master is replaced while a send waits for a lock, and is elected again later
      Given a group under one controller, with traffic
      And every replica has the topic of the producers
      And producers stop
      And a patient producer that waits 30 s for each response
      And the master is held before it locks the queue of a message
      When an operator elects the second replica
      And the first replica is a slave
      And producers start again
      And sends are acknowledged
      And every replica is in the SyncStateSet
      And the first replica comes back
      And the patient producer stops
      And the master writes 16 KiB
      And every replica is in the SyncStateSet
      And the master is killed
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost

  @CTL-BRK-14
  Rule: A replica continues the offsets of a queue whose messages had expired before it joined

    @id:expired-queue-on-new-replica @gate @slow
    Scenario: a queue whose messages expired before a replica joined keeps its new messages through two failovers
      Given brokers with the settings
        | mappedFileSizeCommitLog | 1048576 |
        | fileReservedTime        | 0       |
        | cleanResourceInterval   | 1000    |
      And 2 replicas under an embedded controller, with traffic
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
      And the master is sent 3 direct messages
      And an operator elects the first replica
      Then the first replica is the master
      And the master delivers the direct messages
