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

  Rule: A master keeps an offset that has been set back, although no other offset has changed since

    @id:offset-set-back-survives-restart
    Scenario: an offset that an operator has set back is flushed, and survives a kill of the master
      Given brokers with the settings
        | flushConsumerOffsetInterval | 1000 |
      And an ASYNC_MASTER with a slave, new brokers, with traffic
      And producers stop
      Then the master answers these requests
        | request                             | code    | with                                                                                                                          | response |
        | every request                       |         | topic: Idle, defaultTopic: TBW102, perm: 6, topicFilterType: SINGLE_TAG                                                       |          |
        | UPDATE_AND_CREATE_TOPIC             | SUCCESS | readQueueNums: 1, writeQueueNums: 1                                                                                           |          |
        | UPDATE_AND_CREATE_SUBSCRIPTIONGROUP | SUCCESS | body: {groupName: idle}                                                                                                       |          |
        | SEND_MESSAGE                        | SUCCESS | producerGroup: idle, defaultTopicQueueNums: 1, queueId: 0, sysFlag: 0, bornTimestamp: 1, flag: 0, properties: '', body: first |          |
        | UPDATE_CONSUMER_OFFSET              | SUCCESS | consumerGroup: idle, topic: Idle, queueId: 0, commitOffset: 1                                                                 |          |
      # A broker first writes its offsets 10 s after its start.
      When the scenario waits for 12 s
      Then the master answers these requests
        | request                | code    | with                                                          | response  |
        | QUERY_CONSUMER_OFFSET  | SUCCESS | consumerGroup: idle, topic: Idle, queueId: 0                  | offset: 1 |
        | UPDATE_CONSUMER_OFFSET | SUCCESS | consumerGroup: idle, topic: Idle, queueId: 0, commitOffset: 0 |           |
      When the scenario waits for 3 s
      And the master restarts
      And the group is online
      Then the master answers these requests
        | request               | code    | with                                                                   | response  |
        | QUERY_CONSUMER_OFFSET | SUCCESS | consumerGroup: idle, topic: Idle, queueId: 0, setZeroIfNotFound: false | offset: 0 |
