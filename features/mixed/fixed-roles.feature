@mixed
Feature: Two implementations with fixed roles
  A master of one implementation has a slave of the other. This needs no controller, and neither opens the other's store.
  --guest names the second implementation.

  @CTL-CMP-15
  Rule: A slave copies the log of a master of the other implementation, also after either has restarted

    @id:mixed-fixed-roles
    Scenario Outline: with fixed roles, a slave of the <slave> follows a master of the <master>
      Given fixed roles for a slave of the <slave> and a master of the <master>, with traffic
      When a slave restarts
      Then the group is online
      When the master is killed
      Then the old master comes back as master
      And producers and consumers work
      And the slave has the master's log
      And no acknowledged message is lost

      Examples:
        | slave                     | master                    | id     |
        | second implementation     | implementation under test | guest  |
        | implementation under test | second implementation     | target |
