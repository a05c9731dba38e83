Feature: Controller configuration

  Rule: Default settings of a controller

    @id:controller-default
    Scenario Outline: a controller has <key>=<value> by default
      When a group of 2 controller-mode brokers starts with a new NameServer with an embedded controller
      Then every controller has <key>=<value>

      @CTL-CFG-06 @guide @enableElectUncleanMaster
      Examples:
        | key                      | value | id                       |
        | enableElectUncleanMaster | false | enableElectUncleanMaster |

      @CTL-CFG-09 @guide @notifyBrokerRoleChanged
      Examples:
        | key                     | value | id                      |
        | notifyBrokerRoleChanged | true  | notifyBrokerRoleChanged |

      @CTL-CFG-11
      Examples:
        | key            | value   | id             |
        | controllerType | DLedger | controllerType |

  @CTL-CFG-02 @CTL-CFG-03 @CTL-CFG-04 @CTL-DEP-01 @controllerDLegerGroup @controllerDLegerPeers @controllerDLegerSelfId
  Rule: Controllers with the same group and peers, and with different ids, form one group

    @id:controllers-form-group-after-restart @guide
    Scenario: three embedded controllers form one group, also after one of them restarts
      When a group of 2 controller-mode brokers starts with three new NameServers with embedded controllers
      Then the controllers form one group with one leader
      When the third controller restarts
      Then the controllers form one group with one leader

  @CTL-CFG-02 @controllerDLegerGroup
  Rule: A controller with a different controllerDLegerGroup never joins

    @id:controller-other-group @guide
    Scenario: a controller with a different controllerDLegerGroup does not join the others
      Given the third controller with controllerDLegerGroup=strangers
      When a group of 2 controller-mode brokers starts with a new NameServer and three standalone controllers
      Then the group is online
      And the third controller stays out of the group
      And producers and consumers work
      And no acknowledged message is lost

  @CTL-CFG-03 @controllerDLegerPeers
  Rule: Each controller reports the peers in its own configuration, which reveals a misconfigured one

    @id:controller-lacks-peer @guide
    Scenario: a controller with a peer missing from its file reports fewer peers than the others
      Given a group under three controllers, with traffic
      When a following controller restarts with a peer missing in its file
      Then one controller reports fewer peers than the others
      And producers and consumers work
      And no acknowledged message is lost

  @CTL-CFG-04 @controllerDLegerSelfId
  Rule: A controller starts only if its controllerDLegerSelfId names a peer that is not already running

    @id:controller-unknown-self-id @guide
    Scenario: a controller with an unknown controllerDLegerSelfId refuses to start
      Given the third controller with controllerDLegerSelfId=n9
      And the third controller starts later
      When a group of 2 controller-mode brokers starts with a new NameServer and three standalone controllers
      Then the third controller refuses to start with its settings

    @id:controller-duplicate-self-id @guide
    Scenario: a controller with the controllerDLegerSelfId of a running one refuses to start
      Given the third controller with controllerDLegerSelfId=n0
      And the third controller starts later
      When a group of 2 controller-mode brokers starts with a new NameServer and three standalone controllers
      Then the third controller refuses to start with its settings

  @CTL-CFG-09 @CTL-DSN-21 @notifyBrokerRoleChanged
  Rule: Brokers find the new master themselves when controllers do not notify them

    @id:notifications-off @CTL-BRK-08 @guide
    Scenario: brokers find the new master with notifyBrokerRoleChanged=false
      Given controllers with notifyBrokerRoleChanged=false
      And brokers that wait for every in-sync replica
      And a group under one controller, with traffic
      When the master is killed
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost

    @id:notifications-lost
    Scenario: brokers find the new master when notifications are lost
      Given brokers that wait for every in-sync replica
      And a group under one controller, with traffic
      And the controllers cannot reach the brokers
      When the master is killed
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost

    @id:notifications-off-after-events @guide
    Scenario: no broker is notified with notifyBrokerRoleChanged=false, after a restart, a failover and a reconnection
      Given controllers with notifyBrokerRoleChanged=false
      And the requests between brokers and controllers are recorded
      And 3 replicas under an embedded controller
      And the group has been through a restart, a failover and a reconnection
      When the master is killed
      Then the controllers elect a running replica from the former SyncStateSet
      And the new master is not notified of the election
      And every slave is not notified of the election

  @CTL-CFG-09 @CTL-BRK-08 @notifyBrokerRoleChanged @syncBrokerMetadataPeriod
  Rule: Without notifications, brokers learn of an election only every syncBrokerMetadataPeriod

    @id:notifications-off-slow-polling @guide
    Scenario: an elected slave does not take over before its next poll with notifyBrokerRoleChanged=false
      Given controllers with notifyBrokerRoleChanged=false
      And brokers that wait for every in-sync replica
      And brokers with the settings
        | syncBrokerMetadataPeriod | 600000 |
      And a group under one controller, with traffic
      # A broker's first poll is 3 s after its start, whatever the period.
      And the SyncStateSet stays the same for 3000 ms
      When the master is killed
      Then the controllers elect a running replica from the former SyncStateSet
      And no other replica becomes master

  @CTL-CFG-09 @notifyBrokerRoleChanged
  Rule: Controllers notify brokers of a new master

    @id:notifications-sent @guide
    Scenario: brokers that poll once a minute are notified of the new master
      Given brokers that wait for every in-sync replica
      And brokers with the settings
        | syncBrokerMetadataPeriod | 60000 |
      And a group under one controller, with traffic
      When the master is killed
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost

    @id:notifications-after-events @guide
    Scenario: the new master and the remaining slave are notified by default, after a restart, a failover and a reconnection
      Given the requests between brokers and controllers are recorded
      And 3 replicas under an embedded controller
      And the group has been through a restart, a failover and a reconnection
      When the master is killed
      Then the new master is notified of the election
      And every slave is notified of the election

  @CTL-CFG-10
  Rule: A silent master is replaced at the first scan after controllerHeartBeatTimeoutMills

    @id:scan-interval
    Scenario Outline: a paused master is replaced in time with scanNotActiveBrokerInterval=<interval>
      Given controllers with scanNotActiveBrokerInterval=<interval>
      And controllers with scanInactiveMasterInterval=<interval>
      And brokers that wait for every in-sync replica
      And a group under one controller, with traffic
      When the master is paused
      Then another replica is elected after controllerHeartBeatTimeoutMills, within one scan
      When that master is killed
      Then producers and consumers work
      And no acknowledged message is lost

      Examples:
        | interval | id   |
        | 300      | 300  |
        | 3000     | 3000 |

  Rule: An operator can change settings of running controllers

    @id:controller-live-setting
    Scenario: an operator can set notifyBrokerRoleChanged=false on running controllers
      Given brokers that wait for every in-sync replica
      And a group under three controllers, with traffic
      When an operator sets notifyBrokerRoleChanged=false on every controller
      Then every controller has notifyBrokerRoleChanged=false
      And no acknowledged message is lost
