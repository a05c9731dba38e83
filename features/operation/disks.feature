Feature: Flushing, stalled disks and power loss

  @CTL-BRK-20
  Rule: With SYNC_FLUSH a message is on the disk before it is acknowledged

    @id:power-loss-sync-flush
    Scenario: a master with SYNC_FLUSH keeps every acknowledged message through a power loss
      Given brokers with the settings
        | flushDiskType | SYNC_FLUSH |
      And a group under one controller, with traffic
      When the master loses power
      Then its commit log has every message that it acknowledged

    @id:power-loss-async-flush
    Scenario: a master with ASYNC_FLUSH loses its last messages in a power loss
      # The master must neither flush its last messages, nor be replaced while the lab takes a snapshot of its disk.
      Given brokers with the settings
        | flushCommitLogLeastPages        | 100000 |
        | controllerHeartBeatTimeoutMills | 60000  |
      And a group under one controller, with traffic
      When the master loses power
      Then its commit log lacks messages that it acknowledged

    @id:power-loss-postponed-sync-flush
    Scenario: a master with SYNC_FLUSH keeps its last messages in a power loss, although its flushes are postponed
      # This scenario differs from the previous one only in flushDiskType.
      Given brokers with the settings
        | flushDiskType                   | SYNC_FLUSH |
        | flushCommitLogLeastPages        | 100000     |
        | controllerHeartBeatTimeoutMills | 60000      |
      And a group under one controller, with traffic
      When the master loses power
      Then its commit log has every message that it acknowledged

    @id:stalled-disk
    Scenario: a master with SYNC_FLUSH acknowledges nothing while its disk is stalled
      Given brokers with the settings
        | flushDiskType    | SYNC_FLUSH |
        | syncFlushTimeout | 500        |
      And a group under one controller, with traffic
      When the master has a stalled disk
      Then sends end with FLUSH_DISK_TIMEOUT
      When it comes back
      Then sends are acknowledged

  Rule: A master that cannot write to its disk is replaced

    @id:read-only-disk
    Scenario: no acknowledged message is lost when the master's disk turns read-only
      Given brokers that wait for every in-sync replica
      And a group under one controller, with traffic
      When the master has a read-only disk
      Then another replica becomes master and accepts writes
      When the old master comes back as a slave
      Then no acknowledged message is lost
