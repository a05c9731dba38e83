Feature: Replication to an empty slave

  @CTL-BRK-15 @syncFromLastFile
  Rule: With syncFromLastFile an empty slave starts at the last file of the master's log, otherwise at the first

    @id:sync-from-last-file @guide @start
    Scenario Outline: an empty slave starts copying at the master's <file> file, syncFromLastFile=<setting>
      Given brokers with the settings
        | syncFromLastFile        | <setting> |
        | mappedFileSizeCommitLog | 1048576   |
      And the second replica starts later
      And 2 replicas under an embedded controller, with traffic
      And producers that send large messages as fast as they can
      And the master writes 2048 KiB
      And the large messages stop
      When the new broker starts
      Then the new broker has a log that begins at the <file> file of the master's log
      And every replica is in the SyncStateSet
      And no acknowledged message is lost

      @quick
      Examples:
        | setting | file  | id   |
        | true    | last  | true |

      Examples:
        | setting | file  | id    |
        | false   | first | false |

    @id:sync-from-last-file-after-events @guide
    Scenario: a third replica starts at the last file after a failover, a lost connection and a restart
      Given brokers with the settings
        | syncFromLastFile        | true    |
        | mappedFileSizeCommitLog | 1048576 |
      And the third replica starts later
      And 3 replicas under an embedded controller
      And the group has been through a failover
      And producers and consumers work
      And producers that send large messages as fast as they can
      And the master writes 2048 KiB
      And the large messages stop
      And producers stop
      When the new broker starts, and loses its first connection to the master
      Then the new broker has a log that begins at the last file of the master's log
      When the new broker restarts without its messages
      Then the new broker has a log that begins at the last file of the master's log

    @id:sync-from-last-file-of-slave @guide
    Scenario: only the slave's own setting decides where it starts
      Given brokers with the settings
        | mappedFileSizeCommitLog | 1048576 |
      And the second replica with syncFromLastFile=true
      And the second replica starts later
      And 2 replicas under an embedded controller, with traffic
      And producers that send large messages as fast as they can
      And the master writes 2048 KiB
      And the large messages stop
      When the new broker starts
      Then the new broker has a log that begins at the last file of the master's log

    @id:sync-from-last-file-default @guide
    Scenario: by default an empty slave starts at the first file
      Given brokers with the settings
        | mappedFileSizeCommitLog | 1048576 |
      And the second replica starts later
      And 2 replicas under an embedded controller, with traffic
      And producers that send large messages as fast as they can
      And the master writes 1024 KiB
      And the large messages stop
      When the new broker starts
      Then the new broker has a log that begins at the first file of the master's log

  Rule: With fixed roles an empty slave starts at the last file of the master's log

    @id:fixed-slave-starts-at-last-file
    Scenario: a slave with a fixed role that has lost its data copies only the last file
      Given brokers with the settings
        | mappedFileSizeCommitLog | 1048576 |
      And an ASYNC_MASTER with a slave, new brokers, with traffic
      And producers that send large messages as fast as they can
      And the scenario waits until 100 more messages are acknowledged
      And the large messages stop
      And producers stop
      When a slave restarts without its data
      Then the slave has a log that begins at the last file of the master's log
