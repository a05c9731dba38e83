@mixed @CTL-CMP-20
Feature: Two releases during a rolling upgrade
  A cluster in controller mode is upgraded one server at a time, and must survive the loss of a master at every stage.
  --guest names the earlier release, and --target the later one.

  Background:
    Given brokers that wait for every in-sync replica

  Rule: Brokers of either release fail over under a controller of either release

    @id:rolling-one-controller
    Scenario Outline: <brokers> fail over and back under <controllers>
      Given <brokers> under <controllers>, with traffic
      And the client under test, if any, is at work
      When the master is killed
      Then another replica becomes master and accepts writes
      And the master runs the <second> release
      And that client finds the new master and loses no message
      When the old master comes back as a slave
      And the master is killed
      Then another replica becomes master and accepts writes
      And the master runs the <first> release
      And no acknowledged message is lost

      Examples:
        | brokers                             | controllers           | first   | second  | id                |
        | two earlier brokers                 | an earlier controller | earlier | earlier | old-brokers-old   |
        | two earlier brokers                 | a later controller    | earlier | earlier | old-brokers-new   |
        | an earlier master and a later slave | an earlier controller | earlier | later   | mixed-brokers-old |
        | an earlier master and a later slave | a later controller    | earlier | later   | mixed-brokers-new |
        | two later brokers                   | an earlier controller | later   | later   | new-brokers-old   |
        | two later brokers                   | a later controller    | later   | later   | new-brokers-new   |

  Rule: Controllers of both releases form one group, and each release elects masters as its leader

    @id:rolling-three-controllers
    Scenario Outline: <brokers> fail over and back under <controllers>
      Given <brokers> under <controllers>, with traffic
      And a controller of the <leader> release leads the others
      And the client under test, if any, is at work
      When the master is killed
      Then another replica becomes master and accepts writes
      And the master runs the <second> release
      And that client finds the new master and loses no message
      When the old master comes back as a slave
      And a controller of the <next> release takes the lead
      And the master is killed
      Then another replica becomes master and accepts writes
      And the master runs the <first> release
      And no acknowledged message is lost

      Examples:
        | brokers                             | controllers                              | first   | second  | leader  | next    | id                    |
        | two earlier brokers                 | two earlier controllers and a later one  | earlier | earlier | earlier | later   | old-brokers-one-new   |
        | two earlier brokers                 | two later controllers and an earlier one | earlier | earlier | later   | earlier | old-brokers-two-new   |
        | an earlier master and a later slave | two earlier controllers and a later one  | earlier | later   | earlier | later   | mixed-brokers-one-new |
        | an earlier master and a later slave | two later controllers and an earlier one | earlier | later   | later   | earlier | mixed-brokers-two-new |
        | two later brokers                   | two earlier controllers and a later one  | later   | later   | earlier | later   | new-brokers-one-new   |
        | two later brokers                   | two later controllers and an earlier one | later   | later   | later   | earlier | new-brokers-two-new   |
