Feature: Messages in transit when the master is lost
  A slave appends messages, reports its offset, and learns only afterwards that the master has confirmed them. Each scenario stops
  replication at one of these points.

  Background:
    # No time-out changes the SyncStateSet or the master while a slave is held.
    Given brokers with the settings
      | allAckInSyncStateSet            | true  |
      | slaveTimeout                    | 30000 |
      | haMaxTimeSlaveNotCatchup        | 60000 |
      | haHousekeepingInterval          | 60000 |
      | controllerHeartBeatTimeoutMills | 60000 |
    And a group under one controller, with traffic

  @CTL-PAR-10 @CTL-DSN-04
  Rule: A slave confirms only messages that it has appended

    @id:slave-killed-before-append @gate
    Scenario: no message is lost when a slave is killed before it appends what it has received, and is elected
      Given every replica has the topic of the producers
      And a slave is held before it appends copied bytes
      And the master writes 4 KiB
      When every controller is killed
      And the master is killed
      And the slave is killed
      And the killed controllers restart
      And the slave comes back
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost
      And the old master comes back and truncates its log to match the new master
      And every replica has its epochs in its epoch file
      And every replica returns the same messages

  @CTL-PAR-10
  Rule: A slave keeps acknowledged messages whose confirmation has not reached it

    Background:
      Given producers stop
      And a patient producer that waits 30 s for each response
      And a slave is held before it appends copied bytes
      And the master writes 4 KiB
      And replication to the slave is cut
      And the slave comes back
      And a waiting send of the patient producer is acknowledged

    @id:unconfirmed-slave-elected @gate
    Scenario: no message is lost when a slave is elected before it learns that its last messages are confirmed
      When the master is killed
      And the patient producer stops
      And the network is restored
      And producers start again
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost

    @id:unconfirmed-slave-restarts @gate
    Scenario: no message is lost when a slave is killed before it learns that its last messages are confirmed, and is elected
      When every controller is killed
      And the master is killed
      And the slave is killed
      And the patient producer stops
      And the network is restored
      And the killed controllers restart
      And the slave comes back
      And producers start again
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost

  @CTL-DSN-20
  Rule: A slave joins the SyncStateSet only when it has the confirmed messages

    @id:slave-far-behind @gate
    Scenario: a returning slave stays outside the SyncStateSet until it has appended the messages that it missed
      Given messages that only the master has
      When the slave starts and is held before it appends copied bytes
      Then the slave stays outside the SyncStateSet
      When the slave comes back
      Then the slave is in the SyncStateSet
      When the master is killed
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost

  @CTL-PAR-10
  Rule: A slave that connects again keeps the log that it shares with its master

    @id:slave-killed-after-reconnecting
    Scenario: no message is lost when a slave is killed between its handshake and its first new bytes, and is elected
      Given every replica has the topic of the producers
      # Without controllers, the slave stays in the SyncStateSet.
      When every controller is killed
      And replication to the slave is cut
      And the master writes 4 KiB
      And from now on the slave is killed before it appends copied bytes
      And the network is restored
      And that failpoint is reached
      And the master is killed
      And the killed controllers restart
      And the slave comes back
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost
