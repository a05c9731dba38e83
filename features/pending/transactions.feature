Feature: Transactions in a failover
  A half message waits in the broker until its producer decides. When the producer did not say, the broker asks it.

  @CTL-PND-01 @CTL-PND-04
  Rule: A new master ends each transaction once, as its producer decided

    @id:transactions-failover
    Scenario Outline: open transactions are still decided when the master <is lost>
      Given brokers that wait for every in-sync replica
      And 2 replicas under an embedded controller, with traffic
      And transactions, some of them open
      When the master <is lost>
      Then another replica becomes master and accepts writes
      And every transaction ends once, as its producer decided

      @quick
      Examples:
        | is lost       | id     |
        | is killed     | killed |

      Examples:
        | is lost       | id         |
        | is terminated | terminated |

  @CTL-PND-01
  Rule: A 4.x broker also ends each transaction once

    @id:transactions-restart
    Scenario: open transactions are still decided when a broker without failover restarts
      Given a group of 2 old brokers with an old NameServer
      And producers and consumers work
      And transactions, some of them open
      When the master is killed
      Then the old master comes back as master
      And no acknowledged message is lost
      And every transaction ends once, as its producer decided
