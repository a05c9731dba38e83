@remote-escape
Feature: A slave that acts as master forwards timer messages to another group

  Background:
    Given a group whose slave can act as master, and a second group
    And timer messages that the slave has copied

  @CTL-REG-52
  Rule: An acting master forwards each due message once

    @id:acting-master-timers @gate
    Scenario: timer messages that become due while their master is down are forwarded once to another group
      When the master is killed
      And these timer messages become overdue
      Then the master of the other group gets each of these timer messages once

  @CTL-REG-53
  Rule: An acting master keeps a due message until another group takes it

    @id:acting-master-timers-no-target @gate
    Scenario: timer messages that become due while both groups' masters are down are forwarded once the other returns
      When the master of the other group is killed
      And the master is killed
      And these timer messages become overdue
      And the master of the other group comes back
      Then the master of the other group gets each of these timer messages once
