Feature: Members of the SyncStateSet
  The master removes slaves that do not catch up in time and adds them again when they have. The controller stores the set.

  @CTL-DSN-23
  Rule: The SyncStateSet contains the master and the slaves that keep up

    @id:three-in-sync
    Scenario: three replicas that keep up are in the SyncStateSet
      Given 3 replicas under an embedded controller, with traffic
      Then every replica is in the SyncStateSet
      And no acknowledged message is lost

  @CTL-BRK-11 @CTL-BRK-09 @CTL-DSN-18 @CTL-DSN-19 @haMaxTimeSlaveNotCatchup @checkSyncStateSetPeriod
  Rule: A slave that does not catch up within haMaxTimeSlaveNotCatchup is removed at the next check

    @id:paused-slave-leaves-set @guide
    Scenario: a paused slave leaves the SyncStateSet in time
      Given brokers with the settings
        | haHousekeepingInterval | 20000 |
      And 2 replicas under an embedded controller, with traffic
      When a slave is paused
      Then the slave leaves the SyncStateSet after haMaxTimeSlaveNotCatchup, not before
      And sends are acknowledged
      And no acknowledged message is lost

    @id:backlogged-slave-leaves-set @guide
    Scenario: the periodic check removes a paused slave with a backlog, although its connection stays open
      Given brokers with the settings
        | haHousekeepingInterval | 600000 |
      And 2 replicas under an embedded controller, with traffic
      When a slave is paused
      And producers that send large messages as fast as they can
      And the master writes 20480 KiB
      And the large messages stop
      Then the slave leaves the SyncStateSet

  @CTL-DSN-18
  Rule: A slave with the whole log stays in sync, however long nothing is sent

    @id:idle-set-stable
    Scenario: the SyncStateSet stays the same without traffic
      Given 2 replicas under an embedded controller, with traffic
      When producers stop
      Then the SyncStateSet stays the same
      And no acknowledged message is lost

  @CTL-DSN-20
  Rule: A slave joins the SyncStateSet when it has caught up

    @id:paused-slave-rejoins
    Scenario: a paused slave resumes and returns to the SyncStateSet
      Given 2 replicas under an embedded controller, with traffic
      And a slave is paused
      And the slave leaves the SyncStateSet
      When the slave comes back
      Then the slave is in the SyncStateSet
      And no acknowledged message is lost

    @id:killed-slave-rejoins @ending:planned @quick
    Scenario: a killed slave restarts and returns to the SyncStateSet
      Given 2 replicas under an embedded controller, with traffic
      And a slave is killed
      And the slave leaves the SyncStateSet
      When the slave comes back
      Then the slave is in the SyncStateSet
      And no acknowledged message is lost

    @id:slaves-catch-up-without-controller
    Scenario: two slaves that catch up while the controller is paused join the SyncStateSet when it resumes
      Given brokers with the settings
        | controllerHeartBeatTimeoutMills | 60000 |
      And 3 replicas under an embedded controller, with traffic
      And 2 slaves cannot reach the brokers
      And only the master is in the SyncStateSet
      When the controller is paused
      And the second replica comes back
      And the third replica comes back
      And the scenario waits until 1500 more messages are acknowledged
      And the controller comes back
      Then every replica is in the SyncStateSet
      When a slave is killed
      Then it leaves the SyncStateSet
      And no message is lost that the settings protect

  @CTL-BRK-07
  Rule: A broker without a heartbeat for controllerHeartBeatTimeoutMills counts as dead

    @id:paused-slave-counts-as-dead
    Scenario: a paused slave counts as dead after controllerHeartBeatTimeoutMills
      Given 2 replicas under an embedded controller, with traffic
      When a slave is paused
      Then the slave counts as dead after controllerHeartBeatTimeoutMills, not before
      And no acknowledged message is lost

  @CTL-PAR-09 @CTL-PAR-07
  Rule: A slave is removed because of how long it lags, not by how many bytes

    @id:slave-gap
    Scenario Outline: a slave that falls behind and catches up in time stays in sync, haMaxGapNotInSync=<gap>
      Given brokers with the settings
        | haMaxGapNotInSync        | <gap> |
        | haMaxTimeSlaveNotCatchup | 8000  |
        | checkSyncStateSetPeriod  | 200   |
        | haHousekeepingInterval   | 20000 |
      And 2 replicas under an embedded controller, with traffic
      When a slave is paused
      And the master writes 32 KiB
      And the SyncStateSet stays the same for 1500 ms
      And the slave comes back
      Then no replica left the SyncStateSet meanwhile
      And no acknowledged message is lost

      Examples:
        | gap       | id        |
        | 1         | 1         |
        | 268435456 | 268435456 |

  @CTL-PAR-12
  Rule: A short pause removes a slave with a low haMaxTimeSlaveNotCatchup, but not with a high one

    @id:slave-pause-limit
    Scenario Outline: haMaxTimeSlaveNotCatchup=<limit> decides whether a slave that is paused for 1.5 s leaves the SyncStateSet
      Given brokers with the settings
        | haMaxTimeSlaveNotCatchup | <limit> |
        | checkSyncStateSetPeriod  | 200     |
        | haHousekeepingInterval   | 20000   |
      And 2 replicas under an embedded controller, with traffic
      When a slave is paused for 1500 ms
      Then <outcome> meanwhile
      And no acknowledged message is lost

      Examples:
        | limit | outcome                          | id    |
        | 300   | the slave left the SyncStateSet  | 300   |
        | 10000 | no replica left the SyncStateSet | 10000 |

  @CTL-REG-13
  Rule: Slaves that are lost together leave the SyncStateSet together

    @id:two-slaves-leave-set
    Scenario: two slaves are killed together and leave the SyncStateSet
      Given 3 replicas under an embedded controller, with traffic
      When 2 slaves are killed
      Then only the master is in the SyncStateSet
      And sends are acknowledged
      And no acknowledged message is lost

  @CTL-REG-10
  Rule: The master keeps checking the SyncStateSet after the controller has changed it

    @id:set-changed-behind-master
    Scenario: a slave that is removed from the SyncStateSet without the master's knowledge is added again
      Given a group under one controller, with traffic
      When the master requests a smaller SyncStateSet from the leading controller
      Then the request gets the documented response code
      And every replica is in the SyncStateSet
      When a slave is paused
      Then the slave leaves the SyncStateSet
      When the slave comes back
      Then no acknowledged message is lost

  @CTL-REG-05
  Rule: No message is lost when the SyncStateSet grows but the response to the master is lost

    @id:set-growth-response-lost @ending:succession @gate
    Scenario: no message is lost when the master misses the response to a larger SyncStateSet and is killed
      Given brokers that wait for every in-sync replica
      And a group under one controller, with traffic
      And every replica has the topic of the producers
      And a slave is killed
      And the slave leaves the SyncStateSet
      When the slave comes back while the master receives nothing from the controllers
      And the network from that master to the slave is cut
      # By this time, the master's request to the controllers has timed out.
      And the scenario waits until NameServers list another master
      And that master is killed
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost

    @id:sends-during-unanswered-proposal
    Scenario: a master acknowledges sends before it has applied the response to a larger SyncStateSet
      Given brokers that wait for every in-sync replica
      And a group under one controller, with traffic
      And a slave is killed
      And the slave leaves the SyncStateSet
      And from now on the master is held before it applies a new SyncStateSet
      When the slave comes back
      And that failpoint is reached
      Then sends are acknowledged
      And the master stays master
      And no acknowledged message is lost

  @CTL-REG-12
  Rule: The master discards connections to its HA port that close without a handshake

    @id:ha-connections-without-handshake
    Scenario: the master forgets 50 HA connections that open and close without a handshake
      Given 2 replicas under an embedded controller, with traffic
      When 50 connections to the master's HA port open and close without a handshake
      Then the master counts only the connections of its slaves
      And sends are acknowledged
      And no acknowledged message is lost
