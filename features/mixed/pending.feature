@mixed
Feature: Pending messages in a group of two implementations
  A slave copies what its master has not delivered yet, and goes on with it when it becomes master.

  @CTL-PND-01 @CTL-PND-02 @CTL-PND-03
  Rule: A new master completes the pending messages of a master of another implementation

    @id:mixed-pending-messages
    Scenario: a slave of the implementation under test takes over the pending messages of the second implementation
      Given brokers with the settings
        | allAckInSyncStateSet | true |
        | recallMessageEnable  | true |
      And a slave of the implementation under test and a master of the second implementation, with traffic
      And transactions, some of them open
      And timer messages, some of them due every second
      And a POP consumer with messages that it has not acknowledged
      When the master is killed
      Then another replica becomes master and accepts writes
      And every transaction ends once, as its producer decided
      And every timer message is delivered once, not before its time
      And every message is consumed once, and is redelivered only if it was not acknowledged
