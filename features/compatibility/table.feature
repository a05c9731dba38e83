Feature: Compatibility of old and new releases
  The deployment page says for each pair of NameServer and broker whether the group comes online and whether a slave
  replaces a lost master. Brokers wait for every in-sync replica, so that no acknowledged message may be lost.
  The lab's own producers and consumers always run. A run can add a client under test, such as Apache's Java client.

  Background:
    Given brokers that wait for every in-sync replica

  Rule: Old brokers work with every NameServer, without failover

    @id:table-old-brokers @guide @start
    Scenario Outline: old brokers with <nameservers> work without failover
      Given a group of 2 old brokers with <nameservers>
      Then the group is online
      And producers and consumers work
      And the network to the <peer> is cut for a moment
      And producers and consumers work
      And the group is online
      And the client under test, if any, is at work
      When the master is killed
      Then no other replica becomes master
      And the old master comes back as master
      And no acknowledged message is lost
      And that client goes on and loses no message

      Examples:
        | nameservers                                   | peer       | id                                | tags        |
        | an old NameServer                             | NameServer | old-namesrv                       | @CTL-CMP-01 |
        | an old NameServer and a standalone controller | NameServer | old-namesrv-standalone-controller | @CTL-CMP-02 |
        | a new NameServer with an embedded controller  | NameServer | new-namesrv-embedded-controller   | @CTL-CMP-03 |
        | a new NameServer without a controller         | NameServer | new-namesrv-without-controller    | @CTL-CMP-04 |

  Rule: New brokers in controller mode need a controller

    @id:table-no-controller @guide @start
    Scenario Outline: controller-mode brokers with <nameservers> stay offline
      Given a group of 2 controller-mode brokers with <nameservers>
      Then the group stays offline
      And producers find no route
      And the client under test, if any, finds no route
      When the network to the <peer> is cut for a moment
      Then the group stays offline

      Examples:
        | nameservers                           | peer       | id                             | tags        |
        | an old NameServer                     | NameServer | old-namesrv                    | @CTL-CMP-05 |
        | a new NameServer without a controller | NameServer | new-namesrv-without-controller | @CTL-CMP-08 |

  Rule: New brokers in controller mode fail over when there is a controller

    @id:table-controller-mode @guide @start
    Scenario Outline: controller-mode brokers with <nameservers> fail over
      Given a group of 2 controller-mode brokers with <nameservers>
      Then the group is online
      And producers and consumers work
      And the network to the <peer> is cut for a moment
      And producers and consumers work
      And the group is online
      And the client under test, if any, is at work
      When the master is killed
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost
      And that client finds the new master and loses no message

      Examples:
        | nameservers                                   | peer       | id                                | tags        |
        | an old NameServer and a standalone controller | controller | old-namesrv-standalone-controller | @CTL-CMP-06 |
        | a new NameServer with an embedded controller  | controller | new-namesrv-embedded-controller   | @CTL-CMP-07 |

  Rule: New classic master/slave brokers work with every NameServer, without failover

    @id:table-classic @guide @start
    Scenario Outline: classic master/slave brokers with <nameservers> work without failover
      Given a group of 2 classic master/slave brokers with <nameservers>
      Then the group is online
      And producers and consumers work
      And the network to the <peer> is cut for a moment
      And producers and consumers work
      And the group is online
      And the client under test, if any, is at work
      When the master is killed
      Then no other replica becomes master
      And the old master comes back as master
      And no acknowledged message is lost
      And that client goes on and loses no message

      Examples:
        | nameservers                                   | peer       | id                                | tags        |
        | an old NameServer                             | NameServer | old-namesrv                       | @CTL-CMP-09 |
        | an old NameServer and a standalone controller | NameServer | old-namesrv-standalone-controller | @CTL-CMP-10 |
        | a new NameServer with an embedded controller  | NameServer | new-namesrv-embedded-controller   | @CTL-CMP-11 |
        | a new NameServer without a controller         | NameServer | new-namesrv-without-controller    | @CTL-CMP-12 |
