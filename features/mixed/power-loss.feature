@mixed
Feature: A power loss in a cluster of two implementations
  A broker of the implementation under test loses power, and needs the servers of the second to get its messages back.

  @CTL-BRK-14
  Rule: One power loss costs no message that a second in-sync replica had

    @id:mixed-power-loss
    Scenario Outline: no message is lost when an elected slave loses power beside <other> of the second implementation
      Given brokers with the settings
        | allAckInSyncStateSet           | true   |
        | flushCommitLogLeastPages       | 100000 |
        | flushCommitLogThoroughInterval | 600000 |
      And <group>, with traffic
      And the scenario waits until 50 more messages are acknowledged
      And from now on the second replica is held before it stops copying from its former master
      When the first replica is killed
      And that failpoint is reached
      And the second replica loses power
      And the second replica comes back
      And the first replica comes back
      Then the cluster recovers once all faults are cleared
      And no acknowledged message is lost

      Examples:
        | other        | group                                                                                                | id         |
        | a master     | a slave of the implementation under test and a master of the second implementation                   | master     |
        | a controller | brokers of the implementation under test with NameServer and controller of the second implementation | controller |
