Feature: Timers that get out of step with the commit log
  A broker keeps its timers and their progress in files of their own, which are neither replicated nor truncated with the log.

  @CTL-PND-02
  Rule: A timer message counts as delivered only when it is safe in its topic

    @id:timers-due-while-replication-stalls @gate
    Scenario: timer messages that become due while replication stalls are delivered by the next master
      # These times are RocketMQ's defaults.
      Given brokers with the settings
        | allAckInSyncStateSet     | true  |
        | haMaxTimeSlaveNotCatchup | 15000 |
        | haHousekeepingInterval   | 20000 |
        | timerFlushIntervalMs     | 1000  |
      And a group under one controller
      And the master is sent 5 direct messages with a timer of 3 s
      When from now on the master is held before it sends log bytes to a slave
      And that timer expires
      And that failpoint is reached
      And the log of the master is longer than that of its slave
      # A slave copies the progress of the timer every 3 s.
      And the SyncStateSet stays the same for 6000 ms
      And the master is killed
      Then the second replica is the master
      And the master delivers the direct messages

    @id:delayed-due-while-replication-stalls @gate
    Scenario: delayed messages that become due while replication stalls are delivered by the next master
      Given brokers with the settings
        | allAckInSyncStateSet     | true  |
        | haMaxTimeSlaveNotCatchup | 60000 |
        | haHousekeepingInterval   | 60000 |
        | messageDelayLevel        | 3s    |
      And a group under one controller
      And the master is sent 5 direct delayed messages
      When from now on the master is held before it sends log bytes to a slave
      And that timer expires
      And that failpoint is reached
      And the log of the master is longer than that of its slave
      # A slave copies the progress of the delay levels every 12 s.
      And the SyncStateSet stays the same for 16000 ms
      And the master is killed
      Then the second replica is the master
      And the master delivers the direct messages

    @id:timers-due-on-full-disk @slow
    Scenario Outline: timer messages that become due on a full disk are delivered later, with timerEnableRetryUntilSuccess=<retry>
      Given brokers with the settings
        | allAckInSyncStateSet         | true    |
        | timerEnableRetryUntilSuccess | <retry> |
      And the second replica starts later
      And a group under one controller, with traffic
      And timer messages, some of them due every second
      When the master has a full disk
      And sends are refused with code 14 and "disk"
      And the scenario waits for 4 s
      And it comes back
      Then every timer message is delivered once, not before its time

      Examples:
        | retry | id       |
        | false | default  |
        | true  | retrying |

    @id:stopped-while-retrying-timers @slow
    Scenario: with timerEnableRetryUntilSuccess, a master that is stopped on a full disk delivers the refused timer messages afterwards
      Given brokers with the settings
        | allAckInSyncStateSet            | true  |
        | timerEnableRetryUntilSuccess    | true  |
        | controllerHeartBeatTimeoutMills | 60000 |
      And the second replica starts later
      And a group under one controller, with traffic
      And timer messages, some of them due every second
      When the master has a full disk
      And sends are refused with code 14 and "disk"
      And the scenario waits for 4 s
      And the master is terminated
      And the first replica comes back
      And the first replica is the master
      Then every timer message is delivered once, not before its time

  @CTL-PND-02
  Rule: The timer of a truncated message does not block other timers

    @id:timer-of-truncated-message @slow
    Scenario Outline: a former master that truncated a timer message delivers new ones, with timerSkipUnknownError=<skip>
      Given brokers with the settings
        | timerSkipUnknownError | <skip> |
      And 2 replicas under an embedded controller
      And the master is sent 1 direct message
      And a queue whose messages the slave has copied
      And the master is disconnected
      And the first replica alone stores 1 direct message with a timer of 32 s
      And the second replica is the master
      # The old master schedules the message once it has closed the connection of its slave.
      And the scenario waits for 6 s
      And the second replica is sent 20 direct messages
      And the old master comes back as a slave
      And the first replica has overwritten what it alone stored
      # A slave copies the progress of the timer every 3 s.
      And the scenario waits for 4 s
      When an operator elects the first replica
      And the first replica is the master
      And that timer expires
      And the master is sent 1 direct message with a timer of 4 s
      Then the master delivers the direct messages

      Examples:
        | skip  | id       |
        | true  | skipping |

      @gate
      Examples:
        | skip  | id       |
        | false | default  |
