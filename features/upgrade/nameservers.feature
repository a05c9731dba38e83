Feature: Upgrade of NameServers

  @CTL-UPG-01
  Rule: NameServers are replaced one after the other, without an interruption for clients

    @id:upgrade-namesrvs @guide
    Scenario: two NameServers are replaced under load without message loss
      Given a cluster of 2 NameServers, 2 groups of 2 replicas, with traffic, before the upgrade plan "nameservers-one-by-one"
      When the plan is run
      Then every step of the plan succeeds
      And every group accepts writes again within 3000 ms
      And every acknowledged message is stored and was delivered
