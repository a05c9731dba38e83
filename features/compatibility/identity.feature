@identity-by-address
Feature: Brokers up to 5.1.0 and from 5.1.1 on
  Up to 5.1.0 a controller knows brokers by their addresses, from 5.1.1 on by their ids. These scenarios run when one of
  the releases under test is 5.1.0 or older.

  Background:
    Given brokers that wait for every in-sync replica

  @CTL-CMP-17
  Rule: Brokers and controllers up to 5.1.0 work together, with failover

    @id:address-brokers-address-controllers
    Scenario: brokers up to 5.1.0 fail over under controllers up to 5.1.0
      Given brokers up to 5.1.0 under controllers up to 5.1.0
      And a group of 2 controller-mode brokers with a new NameServer and a standalone controller
      Then the group is online
      And producers and consumers work
      When the master is killed
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost

  @CTL-CMP-18
  Rule: A broker up to 5.1.0 that starts under a newer controller stays offline

    @id:address-brokers-id-controllers
    Scenario: brokers up to 5.1.0 stay offline under controllers from 5.1.1 on
      Given brokers up to 5.1.0 under controllers from 5.1.1 on
      And a group of 2 controller-mode brokers with a new NameServer and a standalone controller
      Then the group stays offline
      And producers find no route

  @CTL-CMP-19
  Rule: A broker from 5.1.1 on that starts under a controller up to 5.1.0 stays offline

    @id:id-brokers-address-controllers
    Scenario: brokers from 5.1.1 on stay offline under controllers up to 5.1.0
      Given brokers from 5.1.1 on under controllers up to 5.1.0
      And a group of 2 controller-mode brokers with a new NameServer and a standalone controller
      Then the group stays offline
      And producers find no route
