Feature: Broker identity
  Controllers know a broker by the id that it stores on disk. Its address only says where it is now.

  Background:
    Given brokers that wait for every in-sync replica

  @CTL-ID-10
  Rule: A restarted broker keeps its id

    @id:id-after-restart
    Scenario: a restarted slave keeps its broker id
      Given a group under one controller, with traffic
      And the broker ids of all replicas are noted
      When a slave restarts
      Then every replica has the same broker id as before
      And no acknowledged message is lost

  @CTL-ID-03
  Rule: NameServers list the master as 0 and slaves by their broker ids

    @id:ids-after-failover @ending:planned @quick
    Scenario: NameServers list the right broker ids after a failover
      Given a group under one controller, with traffic
      And the master is killed
      And another replica becomes master and accepts writes
      When the old master comes back as a slave
      Then the NameServers list the master as 0 and each slave by its broker id
      And no acknowledged message is lost

  @CTL-ID-02 @CTL-ID-09 @CTL-REG-20
  Rule: A broker that moves to another address keeps its id

    @id:id-of-moved-slave
    Scenario: a slave keeps its broker id at another address
      Given a group under one controller, with traffic
      When a slave restarts at another address
      Then it has the same broker id at its new address
      When the master is killed
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost

    @id:id-of-moved-master @quick
    Scenario: an old master keeps its broker id at another address
      Given a group under one controller, with traffic
      And the master is killed
      And another replica becomes master and accepts writes
      When the old master comes back at another address
      Then it has the same broker id at its new address
      When the master is killed
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost

    @id:master-moves-unnoticed
    Scenario: a master that moves to another address before the controller notices its loss accepts writes again
      Given brokers with the settings
        | controllerHeartBeatTimeoutMills | 10000 |
      And the second replica starts later
      And a group under one controller, with traffic
      When the controller is killed
      And the master is killed
      And the controller comes back
      And the old master comes back at another address
      Then sends are acknowledged

  @CTL-ID-14 @CTL-ID-13
  Rule: A broker that lost its identity files is a new replica, and its old id stays registered

    @id:identity-files-lost
    Scenario: a slave without its identity files gets a new broker id
      Given a group under one controller, with traffic
      When a slave restarts without its identity files
      Then the slave has a new broker id, and its old one counts as dead
      When the master is killed
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost

  Rule: An operator can remove the ids of dead brokers, but not of running ones

    @id:old-id-removed
    Scenario: an operator can remove the old id of a slave that got a new one
      Given a group under one controller, with traffic
      And a slave restarts without its identity files
      And the slave has a new broker id, and its old one counts as dead
      When an operator removes the old broker id of the slave
      Then the request gets the documented response code
      And the slave has only one broker id
      When the master is killed
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost

    @id:running-id-not-removed
    Scenario: an operator cannot remove the broker id of a running slave
      Given a group under one controller, with traffic
      And the broker ids of all replicas are noted
      When an operator removes the present broker id of a slave
      Then the request is refused with CONTROLLER_INVALID_CLEAN_BROKER_METADATA
      And every replica has the same broker id as before
      And no acknowledged message is lost

    @id:removed-id-not-reused @CTL-ID-01 @quick
    Scenario: the broker id of a removed slave is not given to a new broker
      Given a group under one controller, with traffic
      And a slave is killed
      And the slave counts as dead
      When an operator removes the present broker id of the slave
      Then the request gets the documented response code
      And the next broker id stays the same
      And no acknowledged message is lost
