Feature: Replication of consumer offsets
  Slaves copy the committed offsets of consumer groups. Without them consumers start again from old messages after a
  failover.

  @CTL-REG-21
  Rule: A new master has the committed offsets of consumer groups
    @id:offsets-survive-failover @ending:succession @quick @gate
    Scenario: consumer offsets that slaves had time to copy survive a failover
      Given brokers that wait for every in-sync replica
      And a group under one controller, with traffic
      And a consumer group whose committed offsets the slaves had time to copy
      When the master is killed
      Then another replica becomes master and accepts writes
      And the new master has the committed offsets of the consumer group
      And no acknowledged message is lost

  @CTL-OPS-08
  Rule: A consumer offset that an operator has reset survives a failover

    @id:offset-reset-survives-failover @gate
    Scenario: a consumer offset that an operator has set back survives a failover
      Given brokers that wait for every in-sync replica
      And a group under one controller, with traffic
      When an operator sets a consumer group back
      And the master is killed
      Then another replica becomes master and accepts writes
      And the new master has the offset that the operator set
      And no acknowledged message is lost

  Rule: A slave with a fixed role copies consumer offsets too

    @id:fixed-slave-copies-offsets
    Scenario: an old slave copies a consumer offset that an operator has set back
      Given a SYNC_MASTER with a slave, old brokers, with traffic
      When an operator sets a consumer group back
      Then the slave has the offset that the operator set
      And no acknowledged message is lost
