Feature: Registration of brokers with NameServers
  Brokers register again and again. A NameServer forgets one that has not for too long.

  @CTL-CMP-04
  Rule: A new NameServer keeps old brokers in its routes from one registration to the next

    @id:old-brokers-register
    Scenario: old brokers that register every 30 seconds stay in the routes of a new NameServer
      Given brokers with the settings
        | registerNameServerPeriod | 30000 |
      And a group of 2 old brokers with a new NameServer without a controller
      When the group is online
      Then every replica stays registered

  Rule: Routes also follow a broker that registers only what has changed

    @id:registration-of-changes
    Scenario: a master with forceRegister=false and enableSingleTopicRegister=true is listed again by a restarted NameServer
      Given brokers that wait for every in-sync replica
      And brokers with the settings
        | forceRegister             | false |
        | enableSingleTopicRegister | true  |
        | compatibleWithOldNameSrv  | false |
      And a group under one controller, with traffic
      When topics and consumer groups are created
      Then every replica has these topics and consumer groups
      When the NameServer restarts
      Then the group is online
      When an orderly consumer locks a queue
      And the master is killed
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost
