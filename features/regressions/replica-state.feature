Feature: What a slave needs in order to take over

  @CTL-REG-54
  Rule: A slave that an operator promotes continues its queues

    @id:fixed-slave-promoted
    Scenario: a fixed-role slave that is made master by updateBrokerConfig continues its queues
      Given a group of 2 classic master/slave brokers with a new NameServer without a controller
      And the group is online
      And a queue whose messages the slave has copied
      When the master is killed
      And an operator sets brokerRole=ASYNC_MASTER on the second replica
      And an operator sets brokerId=0 on the second replica
      Then the second replica appends to that queue

  @CTL-REG-55
  Rule: Slaves copy the offsets of light message queues

    @id:light-queue-offset @gate
    Scenario: a slave copies the committed offset of a light message queue
      Given brokers with the settings
        | enableLmq           | true |
        | enableMultiDispatch | true |
      And 2 replicas under an embedded controller
      When a consumer group of a light message queue commits an offset
      Then the slave has that offset

  @CTL-REG-56
  Rule: A former master that unregisters removes only itself from the routes

    @id:replaced-master-terminated @gate
    Scenario: the new master stays listed when a replaced master that missed the election is terminated
      Given brokers with the settings
        | registerNameServerPeriod | 60000 |
      And 2 replicas under an embedded controller
      And topics are created and get a message each
      And the master cannot reach the controllers
      And the second replica is elected
      When the old master is terminated
      Then the second replica stays listed as master
