Feature: Timer messages in a failover
  A timer message waits in the broker until it is due. A producer can recall it before.

  @CTL-PND-02
  Rule: A new master delivers each timer message once, and none that was recalled

    @id:timers-failover
    Scenario Outline: timer messages are delivered once and not early when the master <is lost>
      Given brokers with the settings
        | allAckInSyncStateSet | true |
        | recallMessageEnable  | true |
      And 2 replicas under an embedded controller, with traffic
      And timer messages, some of them due every second
      When the master <is lost>
      Then another replica becomes master and accepts writes
      And every timer message is delivered once, not before its time

      Examples:
        | is lost       | id         |
        | is killed     | killed     |
        | is terminated | terminated |

  @CTL-PND-02
  Rule: A restarted broker delivers the messages that became due while it was down

    @id:first-delayed-message @quick
    Scenario: the first delayed message of a level is delivered after a restart
      Given brokers with the settings
        | flushDelayOffsetInterval | 600000 |
      And a group of 2 classic master/slave brokers with a new NameServer without a controller
      And the first delayed message of a level
      When the master is killed
      Then the old master comes back as master
      And every timer message is delivered once, not before its time

    @id:timers-due-before-store-opens @gate
    Scenario: a timer message that is due before a restarted master accepts writes is delivered afterwards
      Given brokers with the settings
        | controllerHeartBeatTimeoutMills | 60000 |
      And the second replica starts later
      And a group under one controller
      And a timer message that is due in 8 s
      # A killed broker can lack a recent checkpoint of its timer, and then schedules the message twice.
      When the master is terminated
      And provided that a timer message was pending at that fault
      And the old master starts and is held before it opens its store for writes for 8000 ms
      Then every timer message is delivered once, not before its time

    @id:timers-retried-until-store-opens
    Scenario: with timerEnableRetryUntilSuccess, a timer message waits until a restarted master accepts writes
      Given brokers with the settings
        | controllerHeartBeatTimeoutMills | 60000 |
        | timerEnableRetryUntilSuccess    | true  |
      And the second replica starts later
      And a group under one controller
      And a timer message that is due in 8 s
      When the master is terminated
      And provided that a timer message was pending at that fault
      And the old master starts and is held before it opens its store for writes for 8000 ms
      Then every timer message is delivered once, not before its time

  Rule: A delay level beyond the last one counts as the last

    @id:delay-level-out-of-range @ending:planned @quick
    Scenario: a message with delay level 2 gets the delay of level 1 if that is the only level
      Given brokers with the settings
        | messageDelayLevel | 5s |
      And a group of 2 classic master/slave brokers with a new NameServer without a controller
      And the first delayed message of a level
      Then every timer message is delivered once, not before its time
