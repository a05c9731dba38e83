Feature: Compatibility of old and new releases
  The deployment page says for each pair of NameServer and broker whether the group comes online and whether a slave
  replaces a lost master. Brokers wait for every in-sync replica, so that no acknowledged message may be lost.

  Background:
    Given brokers that wait for every in-sync replica

  Rule: Old brokers work with every NameServer, without failover

    @id:table-old-brokers
    Scenario Outline: old brokers with <nameservers> work without failover
      Given a group of 2 old brokers with <nameservers>
      Then the group is online
      And producers and consumers work
      And the network to the <peer> is cut for a moment
      And producers and consumers work
      And the group is online
      And the client of --client-target, if given, is at work
      When the master is killed
      Then no other replica becomes master
      And the old master comes back as master
      And no acknowledged message is lost
      And that client goes on and loses no message

      @CTL-CMP-01
      Examples:
        | nameservers       | peer       | id          |
        | an old NameServer | NameServer | old-namesrv |

      @CTL-CMP-02
      Examples:
        | nameservers                                   | peer       | id                                |
        | an old NameServer and a standalone controller | NameServer | old-namesrv-standalone-controller |

      @CTL-CMP-03
      Examples:
        | nameservers                                  | peer       | id                              |
        | a new NameServer with an embedded controller | NameServer | new-namesrv-embedded-controller |

      @CTL-CMP-04
      Examples:
        | nameservers                           | peer       | id                             |
        | a new NameServer without a controller | NameServer | new-namesrv-without-controller |

  Rule: New brokers in controller mode need a controller

    @id:table-no-controller
    Scenario Outline: controller-mode brokers with <nameservers> stay offline
      Given a group of 2 controller-mode brokers with <nameservers>
      Then the group stays offline
      And producers find no route
      And the client of --client-target, if given, finds no route
      When the network to the <peer> is cut for a moment
      Then the group stays offline

      @CTL-CMP-05
      Examples:
        | nameservers       | peer       | id          |
        | an old NameServer | NameServer | old-namesrv |

      @CTL-CMP-08
      Examples:
        | nameservers                           | peer       | id                             |
        | a new NameServer without a controller | NameServer | new-namesrv-without-controller |

  Rule: New brokers in controller mode fail over when there is a controller

    @id:table-controller-mode
    Scenario Outline: controller-mode brokers with <nameservers> fail over
      Given a group of 2 controller-mode brokers with <nameservers>
      Then the group is online
      And producers and consumers work
      And the network to the <peer> is cut for a moment
      And producers and consumers work
      And the group is online
      And the client of --client-target, if given, is at work
      When the master is killed
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost
      And that client finds the new master and loses no message

      @CTL-CMP-06
      Examples:
        | nameservers                                   | peer       | id                                |
        | an old NameServer and a standalone controller | controller | old-namesrv-standalone-controller |

      @CTL-CMP-07
      Examples:
        | nameservers                                  | peer       | id                              |
        | a new NameServer with an embedded controller | controller | new-namesrv-embedded-controller |

  Rule: New classic master/slave brokers work with every NameServer, without failover

    @id:table-classic
    Scenario Outline: classic master/slave brokers with <nameservers> work without failover
      Given a group of 2 classic master/slave brokers with <nameservers>
      Then the group is online
      And producers and consumers work
      And the network to the <peer> is cut for a moment
      And producers and consumers work
      And the group is online
      And the client of --client-target, if given, is at work
      When the master is killed
      Then no other replica becomes master
      And the old master comes back as master
      And no acknowledged message is lost
      And that client goes on and loses no message

      @CTL-CMP-09
      Examples:
        | nameservers       | peer       | id          |
        | an old NameServer | NameServer | old-namesrv |

      @CTL-CMP-10
      Examples:
        | nameservers                                   | peer       | id                                |
        | an old NameServer and a standalone controller | NameServer | old-namesrv-standalone-controller |

      @CTL-CMP-11
      Examples:
        | nameservers                                  | peer       | id                              |
        | a new NameServer with an embedded controller | NameServer | new-namesrv-embedded-controller |

      @CTL-CMP-12
      Examples:
        | nameservers                           | peer       | id                             |
        | a new NameServer without a controller | NameServer | new-namesrv-without-controller |
