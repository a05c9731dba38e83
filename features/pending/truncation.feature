Feature: Truncation of messages that a broker holds back
  Without allAckInSyncStateSet a master that is cut off goes on to commit transactions, to deliver timer and delayed messages and to serve
  POP consumers. When it returns, it truncates these records. What it alone has answered may be lost, and nothing else.

  @CTL-PND-01 @CTL-PND-02 @CTL-PND-03
  Rule: A broker discards the pending work whose records it has truncated

    @id:pending-after-truncation @ending:succession
    Scenario Outline: pending messages are completed once when an isolated master <returns> as a slave and is elected again
      Given brokers with the settings
        | recallMessageEnable | true |
      # With this setting, the second failover must not lose any message.
      And the second replica with allAckInSyncStateSet=true
      And 2 replicas under an embedded controller, with traffic
      And delayed messages of two levels
      And transactions, some of them open
      And timer messages, some of them due every second
      And a POP consumer with messages that it has not acknowledged
      When the master is disconnected
      Then another replica becomes master and accepts writes
      When the old master <returns> as a slave
      And the master is killed
      Then another replica becomes master and accepts writes
      And every transaction ends once, as its producer decided
      And every timer message is delivered once, not before its time
      And every message is consumed once, and is redelivered only if it was not acknowledged
      And every delayed message is delivered once, not before its time

      Examples:
        | returns    | id         |
        | comes back | comes-back |
        | restarts   | restarts   |
