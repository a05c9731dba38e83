Feature: Faults of the final audit
  The final audit avoids a fault on a release that is known to lose messages with it, because that loss could hide another.
  Here each of those faults runs on every release, on a cluster of its own.

  Background:
    Given brokers that wait for every in-sync replica

  Rule: No acknowledged message is lost when all servers restart

    @id:all-servers-restart @gate
    Scenario Outline: all servers are <stopped> and restart while <meanwhile>
      Given a group under one controller, with traffic
      When all servers are <stopped> and restart while <meanwhile>
      Then no acknowledged message is lost

      Examples:
        | stopped    | meanwhile                 | id                |
        | terminated | a producer writes         | terminated-writes |
        | killed     | a producer writes         | killed-writes     |
        | terminated | timer messages become due | terminated-timers |
        | killed     | timer messages become due | killed-timers     |

  Rule: No acknowledged message is lost when a master that was disconnected is elected again

    @id:disconnected-master-elected-again @gate
    Scenario: a master is disconnected, and takes over again when its successor is killed
      Given a group under one controller, with traffic
      When the master is disconnected and returns, and then its successor is killed and returns
      Then no acknowledged message is lost
