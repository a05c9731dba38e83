@mixed
Feature: Two implementations in one cluster
  Processes of both implementations replicate from each other and elect each other. --guest names the second one. Brokers
  wait for every in-sync replica.

  Background:
    Given brokers that wait for every in-sync replica

  @CTL-DEP-04
  Rule: Controllers of both implementations form one group, which survives the loss of any of them

    @id:mixed-controllers
    Scenario Outline: a group still fails over after a leading controller of the <leader> is killed
      Given a group under two controllers of the implementation under test and one of the second, with traffic
      And a controller of the <leader> leads the others
      When the leading controller is killed
      Then the controllers form one group with one leader
      And producers and consumers work
      When the master is killed
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost
      When the killed controllers restart
      Then the controllers form one group with one leader

      Examples:
        | leader                    | id     |
        | second implementation     | guest  |
        | implementation under test | target |

  @CTL-DSN-04 @CTL-PAR-10
  Rule: A slave of one implementation replaces a master of the other

    @id:mixed-failover
    Scenario Outline: a slave of the <slave> replaces a master of the <master>
      Given a slave of the <slave> and a master of the <master>, with traffic
      When the master is killed
      Then another replica becomes master and accepts writes
      And the old master comes back as a slave
      When the master is killed
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost

      Examples:
        | slave                     | master                    | id     |
        | second implementation     | implementation under test | guest  |
        | implementation under test | second implementation     | target |

  @CTL-DSN-04
  Rule: Replicas of both implementations follow each other after failovers without a message

    @id:mixed-idle-failover
    Scenario Outline: a slave of the <slave> and a master of the <master> keep working after failovers without a message
      Given a slave of the <slave> and a master of the <master>
      When each replica in turn is killed as master and comes back
      Then producers and consumers work
      And no acknowledged message is lost

      Examples:
        | slave                     | master                    | id     |
        | second implementation     | implementation under test | guest  |
        | implementation under test | second implementation     | target |

  @CTL-CMP-20
  Rule: Brokers of one implementation fail over under the NameServer and controller of the other

    @id:mixed-brokers-and-controller
    Scenario Outline: brokers of the <brokers> fail over under a controller of the <nameserver>
      Given brokers of the <brokers> with NameServer and controller of the <nameserver>, with traffic
      When the master is killed
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost

      Examples:
        | brokers                   | nameserver                | id     |
        | implementation under test | second implementation     | target |
        | second implementation     | implementation under test | guest  |
