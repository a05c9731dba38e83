Feature: Background tasks of a broker that are delayed or fail

  @CTL-REG-12
  Rule: The master forgets a replication connection that closes before it is listed

    @id:ha-port-probes @gate
    Scenario: the master does not count HA connections that close before it has listed them
      Given brokers with the settings
        | controllerHeartBeatTimeoutMills | 10000 |
      And the second replica starts later
      And a group under one controller
      When from now on the master is delayed before it lists a replication connection
      And 2 connections to the master's HA port open and close without a handshake
      And that failpoint is reached
      And the SyncStateSet stays the same for 1500 ms
      Then the master counts only the connections of its slaves

  @CTL-REG-28
  Rule: A slave keeps its topics while it copies the master's topic table

    @id:slave-topics-during-copy @gate
    Scenario: a slave keeps its topics in the middle of a copy
      Given a group under one controller
      And topics and consumer groups are created
      And every replica has these topics and consumer groups
      When from now on a slave is held before it stores copied topics
      And topics are created and get a message each
      And that failpoint is reached
      Then the slave keeps these topics and consumer groups
      When the slave comes back
      Then the slave has these topics

    @id:topics-after-crash-during-copy
    Scenario: a pair keeps its topics when both brokers crash during a copy and the slave returns first
      Given a group under one controller
      And topics and consumer groups are created
      And every replica has these topics and consumer groups
      And from now on the second replica is held before it stores copied topics
      And topics are created and get a message each
      And that failpoint is reached
      When the controller is killed
      And the first replica is killed
      And the second replica is killed
      And the controller comes back
      And the second replica comes back as master
      And the first replica comes back
      Then the master has these topics and consumer groups

  @CTL-REG-29
  Rule: A broker keeps dispatching after an error

    @id:dispatcher-out-of-memory @gate
    Scenario: traffic continues after the master's dispatcher briefly runs out of memory
      Given the second replica starts later
      And a group under one controller, with traffic
      When the master gets an exception before it dispatches a message for 100 ms
      Then producers and consumers work

  @CTL-REG-30 @slow
  Rule: A broker finds its controllers again after connection attempts have hung

    @id:controller-probes-hang @gate
    Scenario: a master finds its controller again after its probes have hung for two minutes and failed
      Given the second replica starts later
      And a group under one controller
      When the master is held before it probes a controller
      # RocketMQ starts a probe every 3 s, and can hold 42 unfinished probes.
      And the SyncStateSet stays the same for 130000 ms
      And the controllers refuse connections from that master
      And that master comes back
      And that master counts as dead
      And the SyncStateSet stays the same for 1500 ms
      And the controllers accept connections again
      Then that master counts as alive

  @CTL-REG-11 @slow
  Rule: A broker keeps its controllers when a lookup of their name fails

    @id:controller-lookup-fails @gate
    Scenario: a master keeps its role when the periodic lookup of controllerAddr fails
      Given brokers with the settings
        | fetchControllerAddrByDnsLookup | true |
      And the second replica starts later
      And a group under one controller
      When the master gets an exception before it looks up the controllers
      Then it stays master

  @CTL-REG-01
  Rule: A slave gets every topic with attributes in one round of metadata copying

    @id:typed-topics-copied @gate
    Scenario: a slave has the topics with a message type after a single copy
      Given a group under one controller
      And topics with a message type and consumer groups are created
      When from now on a slave is delayed before it stores copied topics
      And topics are created and get a message each
      And that failpoint is reached
      And the SyncStateSet stays the same for 3000 ms
      Then the slave keeps these topics and consumer groups

  Rule: A master's background tasks do not delay its change to slave

    @id:replaced-while-checking-transactions @gate
    Scenario: a master that is replaced while it checks open transactions becomes a slave
      Given 2 replicas under an embedded controller
      And transactions, some of them open
      And the scenario waits for 4 s
      When the master is delayed before it locks the queue of a message
      And the scenario waits for 8 s
      And an operator elects the second replica
      Then the first replica is a slave
