Feature: Restarts during an outage
  What holds while controllers or NameServers are down must still hold after a surviving server has restarted.

  Background:
    Given brokers that wait for every in-sync replica

  @CTL-DEP-06
  Rule: Without its only controller a group keeps its roles, and a restarted broker waits for one

    @id:namesrv-restarts-without-controller
    Scenario: brokers register with a NameServer that restarts while the only controller is down
      Given a group under one controller, with traffic
      And every controller is killed
      And the controllers stay down until every broker has noticed
      When the NameServer restarts
      Then the first replica is the master
      And the second replica is a slave
      And producers and consumers work
      And no acknowledged message is lost

    @id:slave-restarts-without-controller
    Scenario: a slave that restarts while the only controller is down rejoins when it is back
      Given a group under one controller, with traffic
      And every controller is killed
      When a slave restarts
      Then the slave refuses messages
      And the first replica stays listed as master
      When the killed controllers restart
      Then the group is online
      When the master is killed
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost

    @id:master-restarts-without-controller
    Scenario: a master that restarts while the only controller is down takes no role until it is back
      Given a group under one controller, with traffic
      And every controller is killed
      And the master is killed
      When that master comes back
      Then that master refuses messages
      And no other replica becomes master
      When the killed controllers restart
      Then the group is online
      And sends are acknowledged
      And no acknowledged message is lost

  @CTL-DEP-04
  Rule: After a restart, two of three controllers form a quorum, but one does not

    @id:survivors-restart-without-one-controller
    Scenario: a group fails over after a controller and a slave have restarted while the first controller is down
      Given a group under three controllers, with traffic
      And the first controller is killed
      When the second controller restarts
      And a slave restarts
      Then the group is online
      When the master is killed
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost

    @id:last-controller-restarts
    Scenario: the last of three controllers does not lead after a restart
      Given a group under three controllers, with traffic
      And 2 controllers are killed
      When the controller that is left restarts
      Then the controller that is left has no leader
      And producers and consumers work
      When the killed controllers restart
      Then the controllers have the same master, epochs and SyncStateSet as before
      And no acknowledged message is lost

  @CTL-DEP-03
  Rule: Controllers and brokers work without a NameServer

    @id:survivors-restart-without-namesrv
    Scenario: a master keeps accepting writes when its controller and its slave restart while the NameServer is down
      Given a group under one controller, with traffic
      And the NameServer is killed
      When the controller restarts
      And the second replica restarts
      Then sends are acknowledged
      When the NameServer comes back
      Then the group is online
      When the master is killed
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost
