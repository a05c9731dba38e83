Feature: Controller mode disabled and enabled

  @CTL-CMP-15
  Rule: With controller mode disabled a broker ignores controllers

    @id:classic-ignores-controller @CTL-BRK-01 @guide
    Scenario: classic master/slave brokers never contact the controller
      Given a group of 2 classic master/slave brokers with a new NameServer with an embedded controller
      When producers and consumers work
      Then the controller knows no broker of the group
      And the first replica is the master
      And the second replica is a slave

  @CTL-CMP-16
  Rule: With controller mode enabled a broker needs a running controller

    @id:controller-starts-last @guide
    Scenario: brokers that started before the controller come online when it starts
      Given the first controller starts later
      And a group of 2 controller-mode brokers with an old NameServer and a standalone controller
      Then the group stays offline
      When the controller starts
      Then the group is online
      And producers and consumers work

  @lost-as-documented
  Rule: The default settings may lose messages that no slave has yet

    @id:default-settings-loss
    Scenario: messages lost in a failover with default settings are counted
      Given a group of 2 controller-mode brokers with a new NameServer with an embedded controller
      And producers and consumers work for longer than replication may lag
      When the master is killed
      Then another replica becomes master and accepts writes
      And only messages acknowledged just before the kill are lost, and they are counted
