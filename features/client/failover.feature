Feature: Client failover
  Published RocketMQ clients that know nothing of controllers. They must find the new master by themselves and lose no
  acknowledged message. The report says how long each of them could not send.

  @CTL-CMP-13
  Rule: Clients need no change for controller mode

    @id:stock-client-failover
    Scenario Outline: the <client> client finds the new master when the old one <fault>
      Given the client <client>
      And brokers that wait for every in-sync replica
      And a group of 2 controller-mode brokers with <nameservers>
      And a producer and a consumer of <client> at work
      When the master <fault>
      Then the client finds the new master
      And at most one broker was master in each epoch
      And every message acknowledged to the client is stored and was delivered

      @go
      Examples:
        | client | fault     | nameservers                                  | id        |
        | go     | is killed | a new NameServer with an embedded controller | go-killed |

      @java
      Examples:
        | client     | fault     | nameservers                                   | id                |
        | java:5.3.3 | is killed | a new NameServer with an embedded controller  | java-5.3.3-killed |

      @java @guide
      Examples:
        | client     | fault     | nameservers                                   | id                |
        | java:4.9.7 | is killed | an old NameServer and a standalone controller | java-4.9.7-killed |

      @slow
      Examples:
        | client     | fault     | nameservers                                   | id                |
        | go         | is paused | a new NameServer with an embedded controller  | go-paused         |
        | java:4.9.7 | is paused | an old NameServer and a standalone controller | java-4.9.7-paused |
        | java:5.3.3 | is paused | a new NameServer with an embedded controller  | java-5.3.3-paused |

    @id:client-metadata-after-failover @guide
    Scenario: a new master has the topics and consumer groups that were created for the clients
      Given 2 replicas under an embedded controller
      When topics and consumer groups are created
      Then every replica has these topics and consumer groups
      When the master is killed
      Then the controllers elect a running replica from the former SyncStateSet
      And the new master has these topics and consumer groups

  Rule: Without a fault every send succeeds and every message is delivered once

    @id:java-client-old-brokers @java
    Scenario: the java:4.9.7 client works with old brokers
      Given the client java:4.9.7
      And a group of 2 old brokers with an old NameServer
      When a producer and a consumer of java:4.9.7 finish their work
      Then every send was acknowledged, and every message was delivered once

  @CTL-OPS-01 @CTL-OPS-02 @CTL-OPS-03
  Rule: mqadmin shows roles, epochs and the SyncStateSet

    @id:mqadmin-after-failover @java
    Scenario: mqadmin shows the new master after a failover
      Given the client java:5.3.3
      And brokers that wait for every in-sync replica
      And a group under one controller, with traffic
      When the master is killed
      Then another replica becomes master and accepts writes
      And the old master comes back as a slave
      And mqadmin of Apache RocketMQ shows the present roles, epochs and SyncStateSet

  Rule: Replies to requests reach a producer whose connection was replaced

    @id:replies-after-reconnect @gate
    Scenario: a new master sends replies to a producer whose old connection closes after its new one has registered
      Given a group under one controller, with traffic
      When the master is killed
      Then another replica becomes master and accepts writes
      And a producer that has reconnected gets the replies to its requests
