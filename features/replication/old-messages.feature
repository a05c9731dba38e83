Feature: Deletion of old messages
  A master deletes files of its log by age, and when its disk fills up.

  @CTL-DSN-20 @slow
  Rule: A slave that lags behind the deletion of old messages gets back in sync

    @id:old-messages-deleted
    Scenario: a slave that was paused while the master deleted old messages catches up
      Given brokers with the settings
        | mappedFileSizeCommitLog | 1048576 |
        | fileReservedTime        | 0       |
        | cleanResourceInterval   | 1000    |
        | haHousekeepingInterval  | 300000  |
      And a group under one controller, with traffic
      And producers that send large messages as fast as they can
      And the master writes 2048 KiB
      And a slave is paused
      And the master writes 20480 KiB
      And the large messages stop
      When the master deletes old messages
      And the slave comes back
      Then the slave has caught up
      And the slave is in the SyncStateSet
