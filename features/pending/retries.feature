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
