Feature: Clients and NameServers work the same in controller mode

  @CTL-CMP-13
  Rule: Clients need no change for controller mode

    @id:old-client-failover @ending:planned
    Scenario: an old client keeps working after a failover
      Given brokers that wait for every in-sync replica
      And a group of 2 controller-mode brokers with a new NameServer with an embedded controller
      And an old producer and an old consumer at work
      When the master is killed
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost

  @CTL-CMP-14
  Rule: NameServers return the same routes in every mode

    @id:old-and-new-namesrv-routes @guide
    Scenario: an old and a new NameServer return the same routes
      Given a group of 2 controller-mode brokers with an old and a new NameServer and a standalone controller
      When producers and consumers work
      Then every NameServer returns the same routes

    @id:embedded-controller-routes @guide
    Scenario: a NameServer returns the same routes with and without an embedded controller
      Given a group of 2 classic master/slave brokers with a new NameServer with an embedded controller and one without
      When producers and consumers work
      Then every NameServer returns the same routes
