Feature: Messages on which a consumer fails, in a failover
  A consumer that fails on a message sends it back. The broker gives it out again after a pause, as often as it takes.

  Rule: A new master redelivers the messages that a consumer has sent back

    @id:retries-failover
    Scenario Outline: failed messages are redelivered when the master <is lost>
      Given brokers that wait for every in-sync replica
      And 2 replicas under an embedded controller, with traffic
      And a consumer that fails at times
      When the master <is lost>
      Then another replica becomes master and accepts writes
      And failed messages are redelivered in time

      Examples:
        | is lost       | id     |
        | is killed     | killed |

      @quick
      Examples:
        | is lost       | id         |
        | is terminated | terminated |

    @id:sent-back-while-replication-stalls @gate
    Scenario: a retry that the master accepts while replication stalls is delivered by the next master
      # These times are RocketMQ's defaults.
      Given brokers with the settings
        | allAckInSyncStateSet     | true  |
        | haMaxTimeSlaveNotCatchup | 15000 |
        | haHousekeepingInterval   | 20000 |
      And a group under one controller
      And the master is sent 2 direct messages
      And the master delivers the direct messages
      And a consumer sends the next direct message back to the master
      # The acknowledgement of this message shows that the first retry is replicated.
      And the master is sent 1 direct message
      When from now on the master is held before it sends log bytes to a slave
      And a consumer sends the next direct message back to the master
      And that failpoint is reached
      And the log of the master is longer than that of its slave
      And the master is killed
      Then the second replica is the master
      And the master delivers every accepted retry
