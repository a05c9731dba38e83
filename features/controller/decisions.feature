Feature: Elections, and who may change the SyncStateSet

  Background:
    Given brokers that wait for every in-sync replica

  @CTL-DSN-13
  Rule: The loss of a master starts an election, the loss of a slave does not

    @id:killed-master-detected
    Scenario: a killed master is replaced before its heartbeat time-out
      Given brokers with the settings
        | controllerHeartBeatTimeoutMills | 60000 |
      And a group under one controller, with traffic
      When the master is killed
      Then the controllers elect a running replica from the former SyncStateSet
      And another replica becomes master and accepts writes
      And no acknowledged message is lost

    @id:killed-slave-no-election
    Scenario: a killed slave starts no election
      Given a group under one controller, with traffic
      When a slave is killed
      Then the master stays master
      And producers and consumers work
      And no acknowledged message is lost

  @CTL-DSN-14
  Rule: An operator can elect another master

    @id:operator-elects
    Scenario: an operator can elect an in-sync slave with electMaster
      Given a group under one controller, with traffic
      When an operator elects a slave
      Then the controllers have recorded that replica as master
      And producers and consumers work
      And no acknowledged message is lost

  @CTL-DSN-15
  Rule: The new master is elected from the SyncStateSet

    @id:out-of-sync-not-elected
    Scenario: a replica outside the SyncStateSet is not elected when the master is killed
      Given 3 replicas under an embedded controller, with traffic
      And the network from the master to a slave is cut
      And the slave leaves the SyncStateSet
      And the slave counts as alive
      When the master is killed
      Then the controllers elect a running replica from the former SyncStateSet
      And producers and consumers work
      And no acknowledged message is lost

  @CTL-DSN-16
  Rule: Every controller knows the result of an election

    @id:election-survives-leader
    Scenario: an elected master stays master when the leading controller is killed
      Given a group under three controllers, with traffic
      And an operator elects a slave
      And the controllers have recorded that replica as master
      When the leading controller is killed
      Then the controllers have the same master, epochs and SyncStateSet as before
      And producers and consumers work
      And no acknowledged message is lost

  @CTL-DSN-17
  Rule: Only the current master can change the SyncStateSet

    @id:set-shrink-sender
    Scenario Outline: the leading controller returns the documented code when <sender> requests a smaller SyncStateSet
      Given a group under one controller
      When <sender> requests a smaller SyncStateSet from the leading controller
      Then the request gets the documented response code

      Examples:
        | sender     | id     |
        | the master | master |
        | a slave    | slave  |

      @gate
      Examples:
        | sender                              | id                 |
        | a master of an older epoch          | master-older-epoch |
        | a master with an older SyncStateSet | master-older-set   |

  Rule: A master can request any SyncStateSet of living replicas that includes itself

    @id:set-requests-at-the-edge
    Scenario: a controller exchanges one member, and refuses an unchanged set, an unknown replica and a set without the master
      Given a group under one controller
      And a second group whose slaves report logs of 1 GiB and 4 GiB
      When the master of the second group requests the SyncStateSet {1, 2}
      Then the request gets the documented response code
      When the master of the second group requests the SyncStateSet {1, 3}
      Then the request gets the documented response code
      When the master of the second group requests the SyncStateSet {3, 1}
      Then the request is refused with CONTROLLER_ALTER_SYNC_STATE_SET_FAILED
      When the master of the second group requests the SyncStateSet {1, 4}
      Then the request is refused with CONTROLLER_INVALID_REPLICAS
      When the master of the second group requests the SyncStateSet {2, 3}
      Then the request is refused with CONTROLLER_ALTER_SYNC_STATE_SET_FAILED
      And the second group has the SyncStateSet {1, 3}

  @CTL-DSN-22
  Rule: Only the leading controller accepts changes

    @id:follower-refuses-set-change
    Scenario: a following controller refuses to change the SyncStateSet
      Given a group under three controllers, with traffic
      When the master requests a smaller SyncStateSet from a following controller
      Then the request is refused with CONTROLLER_NOT_LEADER
      And every controller reports every replica as in sync
      And no acknowledged message is lost

  Rule: A controller votes once in a term, so that no term has two leaders

    @id:candidate-votes-once @quick
    Scenario: a controller that is a candidate does not vote for another one in the same term
      Given a group under three controllers, with traffic
      When every following controller is killed
      Then the controller that is left votes once in a term
      When the killed controllers restart
      Then the controllers form one group with one leader
      And no acknowledged message is lost
