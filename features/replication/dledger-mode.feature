Feature: DLedger groups
  Brokers can keep their commit log in a DLedger group of three (enableDLegerCommitLog). Raft elects the master, and a
  message is acknowledged when two brokers have it. Upgrades to controller mode can start from such groups.

  Rule: A DLedger group of three brokers works with two of them

    @id:dledger-failover
    Scenario: a three-broker DLedger group replaces its killed master
      Given three old brokers in a DLedger group, with traffic
      When the master is killed
      Then another replica becomes master and accepts writes
      And the old master comes back as a slave
      And every replica returns the same messages
      And no acknowledged message is lost

    @id:dledger-no-majority
    Scenario: a three-broker DLedger group acknowledges nothing while two brokers are down
      Given three old brokers in a DLedger group, with traffic
      When 2 slaves are killed
      Then no send is acknowledged
      When every replica comes back
      Then sends are acknowledged
      And no acknowledged message is lost

    @id:dledger-lone-restart
    Scenario: a DLedger master that restarts alone does not deliver messages that no other broker has
      Given three old brokers in a DLedger group, with traffic
      When 2 slaves are killed
      Then no send is acknowledged
      When the last broker restarts
      Then the last broker withholds messages that no other broker has
      When every replica comes back
      Then sends are acknowledged
      And no acknowledged message is lost

    @id:dledger-uncommitted-at-crash @gate
    Scenario: a DLedger master that is killed with uncommitted messages returns with the queues of its successor
      Given brokers with the settings
        | slaveReadEnable | true |
      And three new brokers in a DLedger group, with traffic
      And every replica has the topic of the producers
      And a producer that knows only the master
      When the master is disconnected
      Then another replica becomes master and accepts writes
      When the old master is killed
      Then the old master comes back as a slave
      And every replica returns the same messages
      And no acknowledged message is lost

  Rule: A DLedger broker that has crashed still delivers every acknowledged message

    # 5.5.1 shows the bug only for messages before its last checkpoint of the queues, which it writes once a minute by default.
    @id:dledger-crash-hides-messages @gate
    Scenario: an idle DLedger master that is killed delivers every acknowledged message when it leads again
      Given brokers with the settings
        | flushDiskType                     | SYNC_FLUSH |
        | flushConsumeQueueThoroughInterval | 1000       |
      And three new brokers in a DLedger group, with traffic
      And the scenario waits until 200 more messages are acknowledged
      And producers stop
      And the scenario waits for 5 s
      When the master is killed
      And the old master comes back
      And an operator elects the old master
      # Later messages show that the queues are not merely behind the log.
      And producers start again
      And the scenario waits until 50 more messages are acknowledged
      Then no acknowledged message is lost

    @id:dledger-crash-with-recheck
    Scenario: with recheckReputOffsetFromCq, an idle DLedger master that is killed delivers every acknowledged message when it leads again
      Given brokers with the settings
        | flushDiskType                     | SYNC_FLUSH |
        | flushConsumeQueueThoroughInterval | 1000       |
        | recheckReputOffsetFromCq          | true       |
      And three new brokers in a DLedger group, with traffic
      And the scenario waits until 200 more messages are acknowledged
      And producers stop
      And the scenario waits for 5 s
      When the master is killed
      And the old master comes back
      And an operator elects the old master
      And producers start again
      And the scenario waits until 50 more messages are acknowledged
      Then no acknowledged message is lost

    @id:dledger-crash-of-old-broker
    Scenario: an idle old DLedger master that is killed delivers every acknowledged message when it leads again
      Given brokers with the settings
        | flushDiskType                     | SYNC_FLUSH |
        | flushConsumeQueueThoroughInterval | 1000       |
      And three old brokers in a DLedger group, with traffic
      And the scenario waits until 200 more messages are acknowledged
      And producers stop
      And the scenario waits for 5 s
      When the master is killed
      And the old master comes back
      And an operator elects the old master
      And producers start again
      And the scenario waits until 50 more messages are acknowledged
      Then no acknowledged message is lost
