Feature: Another broker at a master's address
  Pods can exchange their addresses when they restart. A slave that has not heard of an election dials the old address again.

  Background:
    Given brokers that wait for every in-sync replica

  @CTL-BRK-14
  Rule: A slave follows only the master of its own group

    @id:stranger-at-master-address @gate
    Scenario: a slave keeps its log when the master of another group takes its master's address
      Given a group under one controller, with traffic
      When a slave cannot reach the controllers
      Then the slave counts as dead
      When the master is killed, and the master of another group takes its address
      # Apache's slave dials every 5 s.
      And 12 seconds pass
      And the slave comes back
      Then the slave is elected
      # Apache's slave has also replaced its topics with those of the other group.
      When an operator makes the topic writable again
      # Apache's truncation leaves the old bytes in the file. Once they are overwritten, the loss is certain.
      And the master writes 1024 KiB
      Then no acknowledged message is lost
