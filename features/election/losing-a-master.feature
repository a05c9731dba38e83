Feature: Loss of a master
  Another replica becomes master. The old master comes back as a slave, and no acknowledged message is lost.

  Background:
    Given brokers that wait for every in-sync replica

  @CTL-PAR-10 @CTL-DSN-01
  Rule: A failed master is replaced, whatever the kind of failure

    @id:master-replaced
    Scenario Outline: a master that <fault> is replaced
      Given a group under one controller, with traffic
      When the master <fault>
      Then another replica becomes master and accepts writes
      And the old master comes back as a slave
      And at most one broker was master in each epoch
      And no acknowledged message is lost

      @quick @ending:killed
      Examples:
        | fault           | id     |
        | is killed       | killed |

      Examples:
        | fault         | id         |
        | is terminated | terminated |

      Examples:
        | fault           | id           |
        | is paused       | paused       |
        | is disconnected | disconnected |

    @id:hindered-master-replaced
    Scenario Outline: a master that <hindrance> is killed and replaced
      Given a group under one controller, with traffic
      When the master <hindrance>
      And the master is killed
      Then another replica becomes master and accepts writes
      And the old master comes back as a slave
      And no acknowledged message is lost

      Examples:
        | hindrance          | id           |
        | has a slow disk    | slow-disk    |
        | has a slow network | slow-network |

  @CTL-REG-04 @CTL-REG-09
  Rule: A group survives the loss of its master together with the leading controller

    @id:master-and-leader-killed @gate
    Scenario: a group fails over when the master and the leading controller are killed together
      Given a group under three controllers, with traffic
      When the master and the leading controller are killed together
      Then another replica becomes master and accepts writes
      When the killed controllers restart
      Then the controllers form one group with one leader
      And the old master comes back as a slave
      And at most one broker was master in each epoch
      And no acknowledged message is lost

    @id:leader-killed-in-election
    Scenario: an election completes although the leading controller is killed as it begins
      Given a group under three controllers, with traffic
      When the master is paused
      And the scenario waits until an election begins
      And the leading controller is killed
      Then another replica becomes master and accepts writes
      And the old master comes back as a slave
      And at most one broker was master in each epoch
      And no acknowledged message is lost

  @CTL-PAR-10 @CTL-CFG-07
  Rule: A master is not replaced if no slave has its last messages

    @id:master-killed-as-slave-joins
    Scenario: no message is lost when the master is killed while a slave is nearly in sync
      Given a group under one controller, with traffic
      And a slave is killed
      And the slave leaves the SyncStateSet
      When the slave comes back
      And the scenario waits until a slave is nearly in sync
      And the master is killed
      Then another replica becomes master if it is in the SyncStateSet
      When the old master comes back
      Then the group is online
      And at most one broker was master in each epoch
      And no acknowledged message is lost

    @id:second-master-killed-early
    Scenario: an old master that is not yet in sync is not elected when the new master is killed
      Given a group under one controller, with traffic
      And the master is killed
      And another replica becomes master and accepts writes
      When the new master is killed
      And the master before it comes back
      Then no other replica becomes master
      And the old master comes back as master
      And no acknowledged message is lost
      And at most one broker was master in each epoch

  @CTL-PAR-10
  Rule: A replaced master accepts no more writes

    @id:paused-master-resumes
    Scenario: a paused master that resumes after its replacement was elected refuses sends and becomes a slave
      Given brokers with the settings
        | slaveTimeout | 500 |
      And a group under one controller, with traffic
      And a producer that knows only the master
      When the master is paused
      Then another replica becomes master and accepts writes
      And the old master comes back as a slave
      And sends of that producer are refused in the end
      And at most one broker was master in each epoch
      And no acknowledged message is lost

    @id:disconnected-master-acknowledges-nothing @CTL-REG-06 @quick @gate @CTL-BRK-14
    Scenario: a disconnected master acknowledges nothing to clients that still reach it
      Given brokers with the settings
        | slaveTimeout | 500 |
      And a group under three controllers, with traffic
      And a producer that knows only the master
      When the master is disconnected
      Then another replica becomes master and accepts writes
      And that producer gets no acknowledgement, and no consumer gets its messages
      And the old master comes back as a slave
      And sends of that producer are refused in the end
      And at most one broker was master in each epoch
      And no acknowledged message is lost

  @CTL-DSN-01 @CTL-DSN-02 @CTL-REG-15
  Rule: Epochs only grow, even when nothing is sent

    @id:idle-failovers
    Scenario: replicas have the same epochs and log after 30 master changes without a message
      Given a group under one controller, with traffic
      And producers stop
      When the master changes 30 times without a message
      Then at most one broker was master in each epoch
      And all replicas have the same epochs and the same log
      And every replica has an epoch list that ends with the epoch of the master
      And no acknowledged message is lost
