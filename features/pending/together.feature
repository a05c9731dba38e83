Feature: Everything that a broker holds back, at once
  Transactions, timer messages, messages of POP consumers and failed ones wait in a broker together. What happens to it or to its
  slaves meanwhile keeps none of them for ever.

  Background:
    Given brokers with the settings
      | allAckInSyncStateSet | true |
      | recallMessageEnable  | true |
    And 2 replicas under an embedded controller, with traffic
    And transactions, some of them open
    And timer messages, some of them due every second
    And a POP consumer with messages that it has not acknowledged
    And a consumer that fails at times

  @CTL-PND-01 @CTL-PND-02 @CTL-PND-03
  Rule: Pending messages are completed, even if replicas confirm them late

    @id:pending-slave-hangs @quick
    Scenario: pending messages are completed when a slave hangs and leaves the SyncStateSet
      When a slave is paused
      Then the slave leaves the SyncStateSet
      And every transaction ends once, as its producer decided
      And every timer message is delivered once, not before its time
      And every message is consumed once, and is redelivered only if it was not acknowledged
      And failed messages are redelivered in time

    @id:pending-master-hangs
    Scenario: pending messages are completed when the master hangs and another replica takes over
      When the master is paused
      Then another replica becomes master and accepts writes
      And every transaction ends once, as its producer decided
      And every timer message is delivered once, not before its time
      And every message is consumed once, and is redelivered only if it was not acknowledged
      And failed messages are redelivered in time

  @CTL-PND-01 @CTL-PND-02 @CTL-PND-03
  Rule: A request that a client repeats after a failover does no harm

    @id:pending-repeated-requests @ending:killed
    Scenario: repeating commits, rollbacks, recalls, acknowledgements and send-backs after two failovers does no harm
      When the master is killed
      And clients repeat their successful requests to the new master
      And the old master comes back as a slave
      And the master is killed
      And clients repeat their successful requests to the new master
      Then sends are acknowledged
      And every transaction ends once, as its producer decided
      And every timer message is delivered once, not before its time
      And every message is consumed once, and is redelivered only if it was not acknowledged
      And failed messages are redelivered in time
