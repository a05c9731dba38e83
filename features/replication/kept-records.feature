Feature: State that a failover or restart must keep
  The final audit compares the ordinary records of every scenario. These have scenarios of their own, because Apache
  RocketMQ loses them.

  Background:
    Given brokers that wait for every in-sync replica

  Rule: A static topic keeps its logical queues in a failover

    @id:static-topic-survives-failover
    Scenario: a static topic that an operator has created on the master keeps its mapping after a failover
      Given a group under one controller, with traffic
      When an operator creates a static topic
      Then every running replica has that static topic
      When the master is killed
      Then another replica becomes master and accepts writes
      And every running replica has that static topic
      And no acknowledged message is lost

    @id:static-topic-on-every-replica
    Scenario: a static topic that an operator has created on every replica keeps its mapping after a failover
      Given a group under one controller, with traffic
      When an operator creates a static topic on every replica
      And topics and consumer groups are created
      Then every replica has these topics and consumer groups
      When the master is killed
      Then another replica becomes master and accepts writes
      And every running replica has that static topic
      And no acknowledged message is lost

  Rule: A slave gives a topic with batch queues the same queues as its master

    @id:batch-sent-to-new-topic
    Scenario: a slave restarts with a batch that was sent right after its topic with batch queues was created
      Given a group under one controller, with traffic
      When an operator creates a topic with batch queues
      And a batch is sent to that topic
      Then every running replica has that topic with batch queues
      When a slave restarts
      And the group is online
      Then every running replica has the offsets of that batch
      And no acknowledged message is lost

    @id:batch-sent-to-copied-topic
    Scenario: a slave restarts with a batch that was sent after it had copied the topic with batch queues
      Given a group under one controller, with traffic
      When an operator creates a topic with batch queues
      Then every running replica has that topic with batch queues
      When a batch is sent to that topic
      And a slave restarts
      And the group is online
      Then every running replica has the offsets of that batch
      And no acknowledged message is lost

  Rule: A setting that was changed on a running controller survives its restart

    @id:controller-setting-survives-restart
    Scenario: a setting that an operator has changed survives the restart of an embedded controller
      Given 2 replicas under an embedded controller, with traffic
      When an operator sets electMasterMaxRetryCount=7 on every controller
      And the controller restarts
      And the group is online
      Then every controller has electMasterMaxRetryCount=7
      And no acknowledged message is lost

  Rule: A running consumer hears of an offset reset after a failover too

    @id:pending-reset-survives-failover
    Scenario: a consumer that has not pulled since an operator reset its offset is set back by the new master
      Given a group under one controller, with traffic
      When an operator resets the offset of a running consumer
      And the master is killed
      Then another replica becomes master and accepts writes
      And the new master has the offset that the operator set
      And the next pull of that consumer is set back
      And no acknowledged message is lost

  Rule: A locked queue keeps its owner in a failover

    @id:queue-lock-survives-failover
    Scenario: a second orderly consumer cannot lock a queue on the new master that the first had locked on the old one
      Given a group under one controller, with traffic
      When an orderly consumer locks a queue
      And the master is killed
      Then another replica becomes master and accepts writes
      And only that consumer can lock that queue
      And no acknowledged message is lost

    @id:queue-lock-with-old-namesrv
    Scenario: a master stays in the routes of an old NameServer when an orderly consumer locks a queue
      Given a group of 2 controller-mode brokers with an old NameServer and a standalone controller
      And the group is online
      And producers and consumers work
      When an orderly consumer locks a queue
      Then the first replica stays listed as master
      And no acknowledged message is lost

  Rule: The cold-data limit of a consumer group survives a failover

    @id:cold-data-limit-survives-failover
    Scenario: a cold-data limit that an operator has set on the master is in force after a failover
      Given a group under one controller, with traffic
      When an operator limits the cold data of a consumer group
      Then every running replica has that cold-data limit
      When the master is killed
      Then another replica becomes master and accepts writes
      And every running replica has that cold-data limit
      And no acknowledged message is lost

    @id:cold-data-limit-on-every-replica
    Scenario: a cold-data limit that an operator has set on every replica is in force after a failover
      Given a group under one controller, with traffic
      When an operator limits the cold data of a consumer group on every replica
      And the master is killed
      Then another replica becomes master and accepts writes
      And every running replica has that cold-data limit
      And no acknowledged message is lost

  Rule: A broker keeps a large table as it keeps a small one

    @id:many-topics-survive-kill
    Scenario: 300 topics survive when every replica is killed
      Given a group under one controller, with traffic
      When 300 topics are created
      Then the slave has all of those topics
      When topics and consumer groups are created
      Then every replica has these topics and consumer groups
      When every replica is killed
      And every replica comes back
      And the group is online
      Then every replica has all of those topics
      And every replica has these topics and consumer groups
      And no acknowledged message is lost
