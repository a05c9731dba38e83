Feature: NameServers with and without controllers

  Background:
    Given brokers that wait for every in-sync replica

  @CTL-CFG-01 @enableControllerInNamesrv
  Rule: A NameServer runs a controller only with enableControllerInNamesrv=true

    @id:namesrv-default @guide
    Scenario: a NameServer has enableControllerInNamesrv=false by default
      When a group of 2 classic master/slave brokers starts with a new NameServer without a controller
      Then every NameServer has enableControllerInNamesrv=false

    @id:namesrv-embeds-controller
    Scenario: a NameServer with an embedded controller has enableControllerInNamesrv=true
      When a group of 2 classic master/slave brokers starts with a new NameServer with an embedded controller
      Then every NameServer has enableControllerInNamesrv=true

    @id:namesrv-without-switch @guide
    Scenario: a NameServer whose file lists controllers runs none without enableControllerInNamesrv
      Given a group of 2 classic master/slave brokers with a new NameServer with an embedded controller
      When the NameServer restarts without enableControllerInNamesrv in its file
      Then the NameServer runs no controller

  @CTL-DEP-07
  Rule: NameServers return routes without a majority of their embedded controllers

    @id:routes-from-last-namesrv @guide
    Scenario: the third NameServer returns routes while two of three with embedded controllers are down
      Given a group of 2 controller-mode brokers with three new NameServers with embedded controllers
      And producers and consumers work
      When 2 controllers are killed
      And the controllers stay down until every broker has noticed
      Then producers and consumers work
      And every NameServer returns a route for producers
      And no acknowledged message is lost

    @id:routes-after-long-minority @guide
    Scenario: the third NameServer still returns routes when its controller has long been without a majority
      Given a group of 2 controller-mode brokers with three new NameServers with embedded controllers
      And producers and consumers work
      When 2 controllers are killed
      And the scenario waits for 20 s
      Then every NameServer returns a route for producers
      And producers and consumers work

    @id:failover-after-namesrvs-return @CTL-DEP-04 @guide
    Scenario: a master killed while two of three NameServers are down is replaced when they are back
      Given a group of 2 controller-mode brokers with three new NameServers with embedded controllers
      And producers and consumers work
      And 2 controllers are killed
      And the controllers have no leader
      When the master is killed
      Then no other replica becomes master
      When the killed controllers restart
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost

    @id:embedded-leader-alone @guide
    Scenario: an embedded leader elects no master after it has lost both followers
      Given a group of 2 controller-mode brokers with three new NameServers with embedded controllers
      And producers and consumers work
      And every following controller is killed
      When the master is killed
      Then no other replica becomes master

  @CTL-DEP-08
  Rule: A NameServer stores no routes: brokers register again

    @id:namesrvs-lose-data @guide
    Scenario: NameServers with and without an embedded controller return the same routes after a restart without data
      Given a group of 2 controller-mode brokers with a new NameServer with an embedded controller and one without
      And producers and consumers work
      When every NameServer restarts without its data
      Then every NameServer returns the same routes
      And producers and consumers work
      And no acknowledged message is lost

  @CTL-DEP-09
  Rule: Standalone controllers do not replace the NameServer

    @id:controller-as-namesrv @guide
    Scenario: a client that uses a controller as its NameServer finds no route
      Given a group of 2 controller-mode brokers with an old NameServer and a standalone controller
      When producers and consumers work
      Then a client that uses the controller as its NameServer finds no route
      And no acknowledged message is lost

    @id:namesrv-starts-last
    Scenario: brokers come online when the NameServer starts last
      Given the first NameServer starts later
      And a group of 2 controller-mode brokers with an old NameServer and a standalone controller
      When the NameServer starts
      Then the group is online
      And producers and consumers work
      And no acknowledged message is lost

    @id:controller-as-namesrv-after-failover @guide
    Scenario: a client that uses a controller as its NameServer finds no route after a failover
      Given a group under one controller
      When the group has been through a failover
      Then a client that uses the controller as its NameServer finds no route
