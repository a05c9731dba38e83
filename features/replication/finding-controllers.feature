Feature: How brokers find the controllers

  @CTL-BRK-02 @controllerAddr
  Rule: A broker in controller mode needs a controllerAddr

    @id:empty-controller-address @guide
    Scenario: brokers with an empty controllerAddr stay offline
      Given the first replica with controllerAddr=
      And the second replica with controllerAddr=
      When a group of 2 controller-mode brokers starts with a new NameServer with an embedded controller
      Then the group stays offline
      And producers find no route

    @id:controller-address-after-events @guide
    Scenario: brokers keep using their controllerAddr after a restart, a failover and a reconnection
      Given 3 replicas under an embedded controller
      When the group has been through a restart, a failover and a reconnection
      Then the SyncStateSet stays the same
      And every replica counts as alive

  @CTL-REG-07
  Rule: A broker without a role stores no message

    @id:no-role-refuses-sends @gate
    Scenario: brokers without a role refuse messages
      Given the first replica with controllerAddr=
      And the second replica with controllerAddr=
      When a group of 2 controller-mode brokers starts with a new NameServer with an embedded controller
      Then every replica refuses messages
      And the group stays offline

  @CTL-BRK-05
  Rule: With fetchControllerAddrByDnsLookup brokers look up the host name in controllerAddr

    @id:controller-by-host-name
    Scenario: brokers find the controller by its host name
      Given brokers with the settings
        | allAckInSyncStateSet           | true |
        | fetchControllerAddrByDnsLookup | true |
      And a group under one controller, with traffic
      When the master is killed
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost

  @CTL-BRK-04
  Rule: Every controller in controllerAddr gets the heartbeats, not only the leader

    @id:next-leader-knows-replicas
    Scenario: the next leading controller knows every replica at once when the leader is killed
      Given brokers that wait for every in-sync replica
      And brokers with the settings
        | syncControllerMetadataPeriod | 60000 |
      And a group under three controllers, with traffic
      When the leading controller is killed
      Then every replica counts as alive
      And no acknowledged message is lost

  @CTL-BRK-03 @controllerAddr
  Rule: A broker uses each of the addresses that semicolons separate in controllerAddr

    @id:every-controller-address @guide
    Scenario: brokers send heartbeats to each of three controllers, whichever of them leads
      Given the requests between brokers and controllers are recorded
      When a group of 2 controller-mode brokers starts with a new NameServer and three standalone controllers
      Then every replica sends heartbeats to every controller
      # A broker also sends heartbeats to a leader that its file does not list, so each controller must be a follower once.
      When the leading controller is killed
      And the controllers form one group with one leader
      And the killed controllers restart
      Then every replica sends heartbeats to every controller

  @CTL-BRK-03 @CTL-BRK-10 @controllerAddr
  Rule: Brokers know every controller in controllerAddr and follow a new leader

    @id:leader-killed @quick
    Scenario: brokers follow the new leader when the leader of three controllers is killed
      Given brokers that wait for every in-sync replica
      And a group under three controllers, with traffic
      When the leading controller is killed
      Then every replica counts as alive
      When an operator elects a slave
      Then the controllers have recorded that replica as master
      And producers and consumers work
      And no acknowledged message is lost
