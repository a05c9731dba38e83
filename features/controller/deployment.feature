Feature: Controller deployment
  Controllers inside NameServers or standalone, one or three of them, and what stops working without some of them.

  Background:
    Given brokers that wait for every in-sync replica

  @CTL-DEP-01 @CTL-REG-03 @enableControllerInNamesrv
  Rule: A controller can run inside a NameServer

    @id:embedded-controller @gate
    Scenario: a NameServer with an embedded controller serves a group
      Given a group of 2 controller-mode brokers with a new NameServer with an embedded controller
      When producers and consumers work
      Then the controllers form one group with one leader
      And no acknowledged message is lost

    @id:embedded-controller-replaces-master @guide
    Scenario: an embedded controller replaces a killed master
      Given 2 replicas under an embedded controller
      When the master is killed
      Then the controllers elect a running replica from the former SyncStateSet

  @CTL-DEP-02 @enableControllerInNamesrv
  Rule: NameServers with and without an embedded controller work together

    @id:embedded-controllers-and-plain-namesrv @CTL-DEP-01 @guide
    Scenario: three NameServers with embedded controllers and one without return the same routes
      Given a group of 2 controller-mode brokers with three new NameServers with embedded controllers and one without
      When producers and consumers work
      Then the controllers form one group with one leader
      And every NameServer returns the same routes
      And no acknowledged message is lost

    @id:namesrv-with-switch-off @guide
    Scenario: a NameServer whose file lists controllers runs none with enableControllerInNamesrv=false
      Given the first NameServer with enableControllerInNamesrv=false
      When a group of 2 classic master/slave brokers starts with a new NameServer with an embedded controller
      Then the NameServer runs no controller

  @CTL-DEP-03 @CTL-OPS-01 @CTL-OPS-02 @CTL-OPS-06 @CTL-CFG-18 @CTL-DSN-23
  Rule: Three controllers form one group with one leader, and each of them answers an operator

    @id:controllers-form-group
    Scenario Outline: the controllers of <nameservers> form one group
      Given a group of 2 controller-mode brokers with <nameservers>
      When producers and consumers work
      Then the controllers form one group with one leader
      And every controller reports every replica as in sync
      And no acknowledged message is lost

      Examples:
        | nameservers                                       | id                           |
        | a new NameServer and three standalone controllers | new-namesrv-three-standalone |
        | three new NameServers with embedded controllers   | three-new-namesrvs-embedded  |

  @CTL-DEP-04
  Rule: With three controllers, failover works while one is down, but not while two are

    @id:two-controllers-elect-leader @guide
    Scenario: two of three controllers elect a new leader when the leader is killed
      Given a group under three controllers
      When the leading controller is killed
      Then the controllers form one group with one leader

    @id:broker-returns-with-two-controllers @guide
    Scenario: a replaced master returns as a slave while one of three controllers is down
      Given a group under three controllers, with traffic
      And a following controller is killed
      When the master is killed
      Then another replica becomes master and accepts writes
      And the old master comes back as a slave

    @id:failover-after-controller-loss
    Scenario Outline: a killed master is replaced after <lost> was killed
      Given a group under three controllers, with traffic
      And <lost> is killed
      And the controllers form one group with one leader
      When the master is killed
      Then the controllers elect a running replica from the former SyncStateSet
      And another replica becomes master and accepts writes
      And no acknowledged message is lost

      Examples:
        | lost                   | id                   |
        | a following controller | following-controller |

      @CTL-REG-09 @CTL-BRK-03 @CTL-BRK-10 @guide
      Examples:
        | lost                   | id                 |
        | the leading controller | leading-controller |

    @id:failover-after-majority-returns
    Scenario: a master killed while two of three controllers are down is replaced when they are back
      Given a group under three controllers, with traffic
      And 2 controllers are killed
      When the master is killed
      Then no other replica becomes master
      When the killed controllers restart
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost

    @id:isolated-leader-steps-down @quick
    Scenario: a leading controller steps down when it loses both followers
      Given a group under three controllers, with traffic
      When every following controller is killed
      Then the controllers have no leader
      When the killed controllers restart
      Then the controllers form one group with one leader
      And no acknowledged message is lost

    @id:leader-alone @guide
    Scenario: a leader elects no master after it has lost both followers
      Given a group under three controllers, with traffic
      And every following controller is killed
      When the master is killed
      Then no other replica becomes master

  @CTL-DEP-03
  Rule: mqcontroller starts a controller in a process of its own

    @id:standalone-controller-starts @CTL-BRK-02 @guide
    Scenario: a standalone controller gives a group its roles
      When a group of 2 controller-mode brokers starts with a new NameServer and a standalone controller
      Then the group is online

  @CTL-DEP-05 @CTL-RIP-02 @CTL-OPS-04
  Rule: One controller and two replicas are enough for a failover

    @id:single-controller-failover @CTL-DEP-03 @CTL-BRK-14 @guide
    Scenario: a killed master is replaced under a single controller
      Given a group under one controller, with traffic
      When the master is killed
      Then the controllers elect a running replica from the former SyncStateSet
      And another replica becomes master and accepts writes
      And no acknowledged message is lost

    @id:single-controller-second-failover @guide
    Scenario: a single controller replaces a second master
      Given a group under one controller
      And the group has been through a failover
      When the master is killed
      Then the controllers elect a running replica from the former SyncStateSet

  @CTL-DEP-06 @CTL-RIP-01
  Rule: Without its only controller a group keeps working, but does not fail over

    @id:traffic-without-controller @guide
    Scenario: producers and consumers keep working while the only controller is down
      Given a group under one controller, with traffic
      When every controller is killed
      And the controllers stay down until every broker has noticed
      Then producers and consumers work
      And no acknowledged message is lost

    @id:traffic-after-long-controller-outage @guide
    Scenario: producers and consumers work when the only controller has been down for longer than any period of a broker
      Given a group under one controller, with traffic
      When every controller is killed
      And the scenario waits for 45 s
      Then producers and consumers work

    @id:failover-after-controller-returns @quick @gate @guide
    Scenario: a master killed while the only controller is down is replaced when it is back
      Given a group under one controller, with traffic
      And every controller is killed
      When the master is killed
      Then no other replica becomes master
      When the killed controllers restart
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost
