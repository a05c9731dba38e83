Feature: Moving and adding controllers
  Controllers store roles and epochs, not messages. Brokers go on working while controllers are down.

  Background:
    Given brokers that wait for every in-sync replica

  @CTL-DEP-02 @CTL-DEP-03
  Rule: A controller moves out of a NameServer, or into one, with its address and its data

    @id:upgrade-controllers
    Scenario Outline: upgrade plan <plan> keeps every message
      Given a cluster of 2 NameServers, 1 controller, 1 group of 2 replicas, with traffic, before the upgrade plan "<plan>"
      When the plan is run
      Then every step of the plan succeeds
      And every group can fail over
      And every acknowledged message is stored and was delivered

      Examples:
        | plan                           | id                             |
        | controllers-out-of-nameservers | controllers-out-of-nameservers |
        | controllers-into-nameservers   | controllers-into-nameservers   |

  @CTL-DEP-04 @CTL-CFG-03
  Rule: One controller becomes three that keep its data

    @id:one-to-three-controllers
    Scenario: extending one controller to three keeps every message
      Given a cluster of 1 NameServer, 3 controllers, 1 group of 2 replicas, with traffic, before the upgrade plan "controllers-one-to-three"
      When the plan is run
      Then every step of the plan succeeds
      And every group can fail over
      And every acknowledged message is stored and was delivered
