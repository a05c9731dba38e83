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
