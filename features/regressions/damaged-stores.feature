Feature: Stores after a crash of the machine

  @CTL-REG-40
  Rule: A broker starts although its last commit log file was created and not yet sized

    @id:empty-log-file @gate
    Scenario: a slave rejoins after it restarts with a commit log file of length 0
      Given a group under one controller, with traffic
      When a slave restarts with an empty file at the end of its commit log
      Then every replica is in the SyncStateSet

  @CTL-REG-41
  Rule: A broker starts although the last file of a consume queue has no entry

    @id:empty-queue-file @gate
    Scenario: a slave rejoins after it restarts with a consume queue file without entries
      Given brokers with the settings
        | flushDiskType | SYNC_FLUSH |
      And a group under one controller, with traffic
      # The queues must be behind the commit log. Otherwise, recovery mistakes the first zeros of an unwritten file for an entry.
      When a slave loses power
      And it comes back with an unwritten file in a consume queue
      Then every replica is in the SyncStateSet

  @CTL-BRK-14
  Rule: A consume queue whose new file was not flushed gets every later message

    @id:power-loss-after-new-queue-file @gate
    Scenario: a slave that loses power after the first message of a queue delivers that queue's messages as master
      Given brokers that wait for every in-sync replica
      And 2 replicas under an embedded controller, with traffic
      And every replica has the topic of the producers
      And producers stop
      # Recovery truncates the queues only if they have reached the end of the flushed log.
      And the scenario waits for 3 s
      And the second replica has a stalled disk
      And the master is sent 1 direct message
      # The slave creates the file once it learns that the message is confirmed.
      And the scenario waits for 2 s
      When the second replica loses power
      And the second replica comes back as a slave
      And the master is sent 3 direct messages
      And the slave has caught up
      And the master is killed
      Then the second replica is the master
      And the master delivers the direct messages

  @CTL-REG-42
  Rule: A broker reads version counters beyond 32 bits

    @id:large-version-counter @gate
    Scenario: a master comes online with a version counter above 32 bits in its topic table
      Given a group under one controller, with traffic
      When the master restarts with a version counter of 3000000000 in its topic table
      Then the group is online

  @CTL-REG-43
  Rule: With SYNC_FLUSH consumers get only flushed messages

    @id:power-loss-after-stall @gate
    Scenario: a master that loses power after its disk has stalled still has every delivered message
      Given brokers with the settings
        | flushDiskType    | SYNC_FLUSH |
        | syncFlushTimeout | 500        |
      And a ASYNC_MASTER with a slave, new brokers, with traffic
      When the master has a stalled disk
      And sends end with FLUSH_DISK_TIMEOUT
      And the master loses power
      Then its commit log has every message that it gave to a consumer

  @CTL-REG-44
  Rule: The transient store pool works with fixed roles

    @id:store-pool-fixed-role @gate
    Scenario: a master with a fixed role and transientStorePoolEnable=true delivers its messages
      Given brokers with the settings
        | transientStorePoolEnable | true |
      And a ASYNC_MASTER with a slave, new brokers, with traffic
      Then no acknowledged message is lost

  @CTL-REG-45
  Rule: A master that cannot flush is replaced

    @id:flush-never-completes
    Scenario: a master with SYNC_FLUSH is replaced when its flushes never complete
      Given brokers with the settings
        | flushDiskType | SYNC_FLUSH |
      And a group under one controller, with traffic
      When the master is held before it flushes a log
      Then another replica becomes master and accepts writes
