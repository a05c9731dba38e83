Feature: Upgrade of clusters that are in controller mode

  Background:
    Given brokers that wait for every in-sync replica

  @CTL-UPG-01 @CTL-DEP-04 @CTL-OPS-04
  Rule: NameServers, controllers, slaves and masters are upgraded one after another, and another replica replaces each master

    @id:upgrade-controller-mode
    Scenario: upgrading a group under three controllers keeps every message
      Given a cluster of 2 NameServers, 3 controllers, 1 group of 2 replicas, with traffic, before the upgrade plan "elected-roles"
      When the plan is run
      Then every step of the plan succeeds
      And every group can fail over
      And every acknowledged message is stored and was delivered
