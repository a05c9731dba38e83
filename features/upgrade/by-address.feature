@from-apache
Feature: Upgrade of controller mode from 5.0.0 or 5.1.0 to 5.1.1 or later
  Up to 5.1.0 controllers know brokers by their addresses, from 5.1.1 on by ids. These run on releases of Apache RocketMQ.

  @CTL-UPG-09 @CTL-UPG-10 @CTL-UPG-11 @CTL-UPG-12 @CTL-UPG-13 @CTL-UPG-14
  Rule: Controllers start without data while brokers work; then each group is upgraded, the old master first

    @id:upgrade-5.1.0-slave-behind
    Scenario: an upgrade from 5.1.0 with a slave that is behind keeps every message
      Given brokers that wait for every in-sync replica
      And a cluster of 1 NameServer, 1 controller, 1 group of 2 replicas on Apache 5.1.0, with traffic, before the upgrade plan "controller-mode-from-5.1.0"
      When the plan is run
      Then every step of the plan succeeds
      And every acknowledged message is stored and was delivered

    @id:upgrade-5.1.0
    Scenario: an upgrade from 5.1.0 with slaves fully caught up keeps every message
      Given brokers that wait for every in-sync replica
      And a cluster of 1 NameServer, 1 controller, 1 group of 2 replicas on Apache 5.1.0, with traffic, before the upgrade plan "controller-mode-from-5.1.0-aligned"
      When the plan is run
      Then every step of the plan succeeds
      And every group can fail over
      And every acknowledged message is stored and was delivered

  @CTL-UPG-15
  Rule: Messages that only the old master has are lost when a slave is upgraded first

    @id:upgrade-5.1.0-slave-first
    Scenario: an upgrade from 5.1.0 that starts a slave first loses the messages that the slave lacks
      Given a cluster of 1 NameServer, 1 controller, 1 group of 2 replicas on Apache 5.1.0, with traffic, before the upgrade plan "controller-mode-from-5.1.0-roles-changed" with its harmful steps
      When the plan is run, with messages that only the old master has
      Then every step of the plan succeeds
      And exactly the messages that the slave lacked are lost

  @CTL-CFG-05
  Rule: A controller of 5.1.x keeps its data when 5.2 or later is given its old folder

    @id:upgrade-5.1.4-controller
    Scenario: an upgrade of a 5.1.4 controller that keeps its old folder loses no message
      Given brokers that wait for every in-sync replica
      And a cluster of 1 NameServer, 1 controller, 1 group of 2 replicas on Apache 5.1.4, with traffic, before the upgrade plan "controllers-past-5.2"
      When the plan is run
      Then every step of the plan succeeds
      And every acknowledged message is stored and was delivered
