Feature: Recovery of controller metadata
  Controllers store every decision in a log. A controller that lost its log gets it from the others.

  Background:
    Given brokers that wait for every in-sync replica

  @CTL-DEP-10
  Rule: Killed controllers recover from their own logs

    @id:controllers-restart
    Scenario Outline: roles and epochs survive a restart of <controllers>
      Given a group under <controllers>, with traffic
      And the master is killed
      And another replica becomes master and accepts writes
      When every controller is killed
      And the killed controllers restart
      Then the controllers have the same master, epochs and SyncStateSet as before
      And producers and consumers work
      And no acknowledged message is lost

      @ending:killed
      Examples:
        | controllers    | id         |
        | one controller | controller |

      @guide
      Examples:
        | controllers       | id                |
        | three controllers | three-controllers |

  @CTL-DEP-04 @CTL-DEP-10
  Rule: A former leader replaces the entries that it could not commit

    @id:former-leader-log-conflicts
    Scenario: a former leader with an uncommitted entry gets the log of the new leader
      Given a group under three controllers, with traffic
      And every controller is killed when only the leader has logged a request
      And the former followers come back
      And the controllers form one group with one leader
      And the master is killed
      And another replica becomes master and accepts writes
      And the old master comes back as a slave
      When the former leader comes back
      Then the controllers have the same log
      When the leading controller is killed
      Then the controllers have the same master, epochs and SyncStateSet as before
      And no acknowledged message is lost

  @CTL-CFG-05 @controllerStorePath
  Rule: A controller that lost its data gets it from the other controllers

    @id:controller-loses-data
    Scenario: a controller that lost its data rejoins, and roles and epochs survive the loss of the leader
      Given a group under three controllers, with traffic
      And a following controller is killed
      And the killed controllers restart without their data
      And the controllers form one group with one leader
      When the leading controller is killed
      Then the controllers form one group with one leader
      And the controllers have the same master, epochs and SyncStateSet as before
      When the master is killed
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost

  @CTL-CFG-05 @controllerStorePath
  Rule: Controllers forget a group if all of them lose their data

    @id:only-controller-loses-data @guide
    Scenario: traffic continues when the only controller restarts without its data and forgets the group
      Given a group under one controller, with traffic
      When every controller is killed
      And the killed controllers restart without their data
      Then producers and consumers work
      And the controller knows no broker of the group
      And no acknowledged message is lost

    @id:controller-store-path @guide @CTL-DEP-10
    Scenario Outline: <controller> recovers the group from its files under controllerStorePath
      Given <group>
      Then the controller has files under controllerStorePath
      # The brokers cannot tell the restarted controller anything.
      When the controller is killed
      And every broker is killed
      And the controller comes back
      Then the controller reports every replica as in sync

      Examples:
        | controller              | group                                   | id         |
        | a standalone controller | a group under one controller            | standalone |
        | an embedded controller  | 2 replicas under an embedded controller | embedded   |
