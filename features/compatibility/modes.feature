Feature: Controller mode disabled and enabled

  @CTL-CMP-15 @enableControllerMode
  Rule: With controller mode disabled a broker ignores controllers

    @id:classic-ignores-controller @CTL-BRK-01 @guide
    Scenario: classic master/slave brokers never contact the controller
      Given a group of 2 classic master/slave brokers with a new NameServer with an embedded controller
      When producers and consumers work
      Then the controller knows no broker of the group
      And the first replica is the master
      And the second replica is a slave

    @id:classic-replicates-without-failover @guide
    Scenario: a classic slave copies its master's messages, and does not replace it
      Given a group of 2 classic master/slave brokers with a new NameServer with an embedded controller
      And producers and consumers work
      Then the slave has the master's log
      When the master is killed
      Then no other replica becomes master

  @CTL-CMP-16 @enableControllerMode
  Rule: With controller mode enabled a broker needs a running controller

    @id:controller-starts-last @guide
    Scenario: brokers that started before the controller come online when it starts
      Given the first controller starts later
      And a group of 2 controller-mode brokers with an old NameServer and a standalone controller
      Then the group stays offline
      When the controller starts
      Then the group is online
      And producers and consumers work

    @id:controller-starts-much-later @guide
    Scenario: brokers still wait for their controller when it starts much later
      Given the first controller starts later
      And a group of 2 controller-mode brokers with an old NameServer and a standalone controller
      When the scenario waits for 45 s
      And the controller starts
      Then the group is online

    @id:restart-without-controller @guide
    Scenario: brokers that restart while the controller is down come online when it is back
      Given a group under one controller
      And the controller is killed
      And every broker is killed
      When every broker starts
      Then the group stays offline
      When the controller comes back
      Then the group is online

    @id:controller-mode-after-restart @CTL-BRK-01 @guide
    Scenario: brokers with enableControllerMode=true get their roles from the controller, also after a restart
      When a group of 2 controller-mode brokers starts with a new NameServer with an embedded controller
      Then every replica is in the SyncStateSet
      When a slave restarts
      Then every replica is in the SyncStateSet
      And every replica counts as alive

  @lost-as-documented
  Rule: The default settings may lose messages that no slave has yet

    @id:default-settings-loss
    Scenario: messages lost in a failover with default settings are counted
      Given a group of 2 controller-mode brokers with a new NameServer with an embedded controller
      And producers and consumers work for longer than replication may lag
      When the master is killed
      Then another replica becomes master and accepts writes
      And only messages acknowledged just before the kill are lost, and they are counted
