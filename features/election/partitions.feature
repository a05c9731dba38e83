Feature: Network partitions
  The network is cut in one direction or both. No epoch has two masters, no acknowledged message is lost, and the group
  recovers by itself when the network is restored.

  Background:
    Given brokers with the settings
      | allAckInSyncStateSet | true |
      | slaveTimeout         | 500  |

  @CTL-BRK-07 @CTL-REG-08
  Rule: A master that cannot reach the controllers is replaced

    @id:master-cut-from-controllers @ending:succession @quick @gate
    Scenario: a master that cannot reach the controllers is replaced
      Given a group under three controllers, with traffic
      When the master cannot reach the controllers
      Then another replica becomes master and accepts writes
      And the NameServers keep the new master when the old one registers again
      And the old master comes back as a slave
      And at most one broker was master in each epoch
      And no acknowledged message is lost

  @CTL-REG-06
  Rule: Replicas that are cut off from the controllers deliver no message that the others lack

    @id:master-and-slave-cut-from-controllers
    Scenario: the third replica takes over when the master and a slave cannot reach the controllers
      Given 3 replicas under three controllers, with traffic
      When a slave cannot reach the controllers
      And the master cannot reach the controllers
      Then another replica becomes master and accepts writes
      And the cluster recovers once all faults are cleared
      And at most one broker was master in each epoch
      And no acknowledged message is lost

  @CTL-RIP-01
  Rule: A master that receives nothing from the controllers keeps working

    @id:controllers-cut-from-master
    Scenario: traffic continues while the network from the controllers to the master is cut
      Given a group under three controllers, with traffic
      When the network from the controllers to the master is cut
      Then producers and consumers work
      When the network is restored
      Then the controllers form one group with one leader
      And every replica is in the SyncStateSet
      And at most one broker was master in each epoch
      And no acknowledged message is lost

  @CTL-BRK-11 @CTL-DSN-18 @CTL-DSN-20
  Rule: A slave leaves the SyncStateSet when its link to the master fails in one direction, and rejoins when it is restored

    @id:one-way-partition
    Scenario Outline: a slave leaves the SyncStateSet while the network from the <sender> to the <receiver> is cut
      Given a group under one controller, with traffic
      When the network from the <sender> to the <receiver> is cut
      Then the slave leaves the SyncStateSet
      And producers and consumers work
      When the network is restored
      Then the controllers form one group with one leader
      And every replica is in the SyncStateSet
      When the master is killed
      Then another replica becomes master and accepts writes
      And at most one broker was master in each epoch
      And no acknowledged message is lost

      Examples:
        | sender | receiver | id     |
        | master | slave    | master |
        | slave  | master   | slave  |

  @CTL-DSN-20
  Rule: A slave follows the new master, even if the NameServers still list the old one

    @id:slave-returns-during-partition @ending:planned @quick @gate
    Scenario: a returning slave follows the new master although the NameServers still list the old one
      Given brokers with the settings
        | brokerNotActiveTimeoutMillis | 120000 |
      And 3 replicas under three controllers, with traffic
      And producers stop
      And the third replica is paused
      When the network from the master to every NameServer is cut
      And the network from the second replica to every NameServer is cut
      And an operator elects the second replica
      And the third replica comes back
      And the third replica counts as alive
      # The slave learns of the election meanwhile, and asks a NameServer for the address of its master. One that asks the master
      # itself can rejoin already.
      And the scenario waits for 8 s
      And the network is restored
      Then every replica is in the SyncStateSet
      And at most one broker was master in each epoch
      And no acknowledged message is lost

  @CTL-DEP-04
  Rule: Controllers elect a master while one of them receives nothing from the leader

    @id:leader-cut-from-follower
    Scenario: a group fails over while the network from the leading controller to a follower is cut
      Given a group under three controllers, with traffic
      When the network from the leading controller to a following controller is cut
      Then producers and consumers work
      When the master is killed
      Then another replica becomes master and accepts writes
      When every replica comes back
      And the network is restored
      Then the controllers form one group with one leader
      And every replica is in the SyncStateSet
      And at most one broker was master in each epoch
      And no acknowledged message is lost

  @CTL-PAR-10
  Rule: Partial network partitions between controllers and brokers lose no message

    @id:ring-partition
    Scenario: traffic continues while controllers and brokers form a ring and reach only their neighbours
      Given a group under three controllers, with traffic
      When controllers and brokers form a ring and reach only their neighbours
      Then producers and consumers work
      When the network is restored
      Then the controllers form one group with one leader
      And every replica is in the SyncStateSet
      And at most one broker was master in each epoch
      And no acknowledged message is lost

    @id:bridge-partition
    Scenario: traffic continues while one controller is the only link between two halves of the cluster
      Given a group under three controllers, with traffic
      When controllers and brokers form two halves with one controller between them
      Then producers and consumers work
      When the network is restored
      Then the controllers form one group with one leader
      And every replica is in the SyncStateSet
      And at most one broker was master in each epoch
      And no acknowledged message is lost
