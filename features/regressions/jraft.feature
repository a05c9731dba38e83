@jraft
Feature: Controllers that use jRaft

  @CTL-REG-16
  Rule: jRaft controllers notice a broker that sends no heartbeats

    @id:jraft-paused-master @gate
    Scenario: jRaft controllers replace a paused master
      Given a group under three jRaft controllers
      When the master is paused
      Then the second replica is elected

  @CTL-REG-17
  Rule: jRaft controllers hold a missed election when they regain their majority

    @id:jraft-no-majority @gate
    Scenario: a master killed while jRaft controllers have no majority is replaced when they are back
      Given a group under three jRaft controllers
      When every following controller and the master are killed together
      And the controllers have no leader
      And the killed controllers restart
      And the controllers form one group with one leader
      Then the second replica is elected
