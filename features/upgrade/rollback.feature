Feature: Rollback of upgrades
  Up to a point of no return an upgrade can be rolled back step by step. Messages sent meanwhile are kept.

  Background:
    Given brokers that wait for every in-sync replica

  @CTL-UPG-03
  Rule: A group in controller mode goes back to classic master/slave with all its messages

    @id:rollback-after-step
    Scenario Outline: a rollback after step <step>, when <state>, restores the cluster
      Given a cluster of 1 NameServer, 1 controller, 1 group of 2 replicas, with traffic, before the upgrade plan "master-slave-aligned"
      When the plan is run up to step <step>
      And the plan is rolled back
      Then the cluster is as it was before
      And every acknowledged message is stored and was delivered

      Examples:
        | step | state                           | id |
        | 3    | the master is stopped           | 3  |
        | 5    | both replicas are stopped       | 5  |
        | 8    | the files are changed           | 8  |
        | 10   | the master serves alone         | 10 |
        | 11   | the group is in controller mode | 11 |

  Rule: Other plans without a point of no return can be rolled back after their last step

    @id:rollback-of-plan
    Scenario Outline: a rollback of the plan <plan> restores the cluster
      Given a cluster of <site>, with traffic, before the upgrade plan "<plan>"
      When the plan is run
      And the plan is rolled back
      Then the cluster is as it was before
      And every acknowledged message is stored and was delivered

      @CTL-UPG-01
      Examples:
        | plan                   | site                                 | id                     |
        | nameservers-one-by-one | 2 NameServers, 1 group of 2 replicas | nameservers-one-by-one |

      @CTL-CMP-15
      Examples:
        | plan        | site                               | id          |
        | fixed-roles | 1 NameServer, 1 group of 1 replica | fixed-roles |

      @CTL-UPG-02
      Examples:
        | plan                                | site                                               | id                                  |
        | master-slave-beside-old-nameservers | 1 NameServer, 1 controller, 1 group of 2 replicas  | master-slave-beside-old-nameservers |
        | cluster-to-controller-mode          | 2 NameServers, 1 controller, 1 group of 2 replicas | cluster-to-controller-mode          |

      @CTL-UPG-03
      Examples:
        | plan                 | site                                              | id                   |
        | master-slave-by-copy | 1 NameServer, 1 controller, 1 group of 2 replicas | master-slave-by-copy |

      @CTL-UPG-04
      Examples:
        | plan                      | site                                              | id                        |
        | master-slave-master-first | 1 NameServer, 1 controller, 1 group of 2 replicas | master-slave-master-first |

      @CTL-DSN-20
      Examples:
        | plan            | site                                              | id              |
        | rolling-restart | 1 NameServer, 1 controller, 1 group of 2 replicas | rolling-restart |
        | elected-roles   | 1 NameServer, 1 controller, 1 group of 2 replicas | elected-roles   |

      @CTL-ACC-03
      Examples:
        | plan           | site                                              | id             |
        | access-control | 1 NameServer, 1 controller, 1 group of 2 replicas | access-control |

      @CTL-DEP-02
      Examples:
        | plan                           | site                                               | id                             |
        | controllers-out-of-nameservers | 2 NameServers, 1 controller, 1 group of 2 replicas | controllers-out-of-nameservers |
        | controllers-into-nameservers   | 2 NameServers, 1 controller, 1 group of 2 replicas | controllers-into-nameservers   |

      @CTL-CFG-03
      Examples:
        | plan                     | site                                               | id                   |
        | controllers-one-to-three | 1 NameServer, 3 controllers, 1 group of 2 replicas | controllers-to-three |
