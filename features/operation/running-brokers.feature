Feature: Changes to running brokers
  An operator changes brokers and topics with mqadmin. That counts at once, and after a restart too.

  Background:
    Given brokers that wait for every in-sync replica

  @CTL-OPS-07
  Rule: A setting that was changed at run time survives a restart

    @id:live-setting-survives-restart @quick
    Scenario: a setting that an operator has changed survives the restart of a slave
      Given a group under one controller, with traffic
      When an operator sets fileReservedTime=96 on every broker
      And a slave restarts
      Then every broker has fileReservedTime=96
      And no acknowledged message is lost

  Rule: An operator can stop and resume writes, and consumers still get the stored messages

    @id:operator-stops-and-resumes
    Scenario Outline: sends are refused when an operator <stops>, and resume when the operator <goes on>
      Given a group under one controller, with traffic
      When an operator <stops>
      Then sends are refused
      And messages that ended with SEND_OK are delivered
      When an operator <goes on>
      Then sends are acknowledged
      And no acknowledged message is lost

      @CTL-OPS-07
      Examples:
        | stops                                     | goes on                                   | id                   |
        | sets brokerPermission=4 on every broker   | sets brokerPermission=6 on every broker   | broker-permission    |
        | sets minInSyncReplicas=3 on every broker  | sets minInSyncReplicas=2 on every broker  | min-in-sync-replicas |

      @CTL-OPS-09
      Examples:
        | stops                     | goes on                        | id                    |
        | makes the topic read-only | makes the topic writable again | makes-topic-read-only |

  @CTL-OPS-07
  Rule: The routes tell producers that a broker is read-only, so that they send to others

    @id:writes-forbidden @ending:planned @quick
    Scenario: producers find no queue while an operator forbids writes
      Given a group under one controller, with traffic
      When an operator sets brokerPermission=4 on every broker
      Then every NameServer lists no writable queue
      When an operator sets brokerPermission=6 on every broker
      Then sends are acknowledged
      And no acknowledged message is lost

    @id:writes-forbidden-with-split-registration
    Scenario: producers find no queue on a read-only broker that registers its topics in several requests
      Given brokers with the settings
        | enableSplitRegistration | true |
        | splitRegistrationSize   | 2    |
      And a group under one controller, with traffic
      When an operator sets brokerPermission=4 on every broker
      Then every NameServer lists no writable queue
      When an operator sets brokerPermission=6 on every broker
      Then sends are acknowledged
      And no acknowledged message is lost

    @id:group-out-of-service @quick
    Scenario: a group whose write permission was wiped stays unwritable when its brokers register again
      Given brokers with the settings
        | registerNameServerPeriod | 10000 |
      And a group under one controller, with traffic
      When an operator wipes the write permission of the group
      Then every NameServer continues to list no writable queue
      And no acknowledged message is lost

  Rule: If a key occurs twice in a configuration file, the last value applies

    @id:duplicate-key-in-file @ending:succession @quick
    Scenario: the last line wins when a configuration file has the same key twice
      Given a group under one controller, with traffic
      And every replica has the topic of the producers
      When every replica restarts with diskMaxUsedSpaceRatio=90 added to its file
      Then every broker has diskMaxUsedSpaceRatio=90
      And no acknowledged message is lost
