Feature: Upgrade of classic master/slave clusters that stay so

  @CTL-UPG-01 @CTL-CMP-15
  Rule: NameServers, slaves and masters are upgraded one after another, without controllers

    @id:upgrade-fixed-roles
    Scenario: a master/slave group is upgraded and keeps its roles
      Given a cluster of 1 NameServer, 1 group of 2 replicas, with traffic, before the upgrade plan "fixed-roles"
      When the plan is run
      Then every step of the plan succeeds
      And every acknowledged message is stored and was delivered
