@java
Feature: Failover behind the Proxy
  The stock Java gRPC client knows only Apache's Proxy, which has to find the new master for it. The Proxy is that of the tested
  release, and runs in a network namespace.

  Background:
    Given the Proxy and the gRPC client
    And brokers that wait for every in-sync replica
    And a group of 2 controller-mode brokers with a new NameServer with an embedded controller
    And a gRPC producer and consumer at work through the Proxy

  @CTL-CMP-13
  Rule: Clients need no change for controller mode

    @id:proxy-failover
    Scenario Outline: a gRPC client loses no message when the master behind its Proxy <fault>
      When the master <fault>
      Then the gRPC client sends and receives again
      And every message acknowledged to the gRPC client is stored and was delivered

      Examples:
        | fault     | id     |
        | is killed | killed |
        | is paused | paused |

  Rule: The Proxy keeps no messages

    @id:proxy-restarted
    Scenario: a gRPC client loses no message when its Proxy is killed and restarts
      When the Proxy is killed and restarts
      Then the gRPC client sends and receives again
      And every message acknowledged to the gRPC client is stored and was delivered
