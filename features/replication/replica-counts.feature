Feature: Settings that count replicas, in a group of three
  With two replicas, a server that counts cannot be told from one that waits for any slave, or for all of them.

  @CTL-BRK-19
  Rule: A send is refused while fewer than minInSyncReplicas are in sync

    @id:min-in-sync-three
    Scenario: sends are refused after one of two slaves is killed, minInSyncReplicas=3
      Given brokers with the settings
        | minInSyncReplicas | 3 |
      And 3 replicas under an embedded controller, with traffic
      When a slave is killed
      Then sends are refused with code 1 and "in-sync replicas not enough"
      And no acknowledged message is lost

  @CTL-PAR-05
  Rule: inSyncReplicas applies while allAckInSyncStateSet is false

    @id:in-sync-replicas-three
    Scenario: sends time out after one of two slaves is killed, inSyncReplicas=3
      Given brokers with the settings
        | inSyncReplicas | 3   |
        | slaveTimeout   | 500 |
      And 3 replicas under an embedded controller, with traffic
      When a slave is killed
      Then sends end with FLUSH_SLAVE_TIMEOUT
      And no acknowledged message is lost

  @CTL-PAR-01
  Rule: A new SYNC_MASTER waits for inSyncReplicas

    @id:fixed-in-sync-of-three
    Scenario Outline: sends end with <outcome> when one of two slaves of a SYNC_MASTER is killed, inSyncReplicas=<count>
      Given brokers with the settings
        | inSyncReplicas | <count> |
        | slaveTimeout   | 500     |
      And a SYNC_MASTER with two slaves, new brokers, with traffic
      When a slave is killed
      Then sends end with <outcome>
      And no acknowledged message is lost

      Examples:
        | count | outcome             | id |
        | 2     | SEND_OK             | 2  |
        | 3     | FLUSH_SLAVE_TIMEOUT | 3  |

  @CTL-PAR-03
  Rule: With enableSlaveActingMaster, enableAutoInSyncReplicas lowers inSyncReplicas down to minInSyncReplicas

    @id:fixed-auto-in-sync-of-three
    Scenario: enableAutoInSyncReplicas lowers inSyncReplicas=3 to minInSyncReplicas=2, and no further
      Given brokers with the settings
        | enableSlaveActingMaster  | true |
        | enableAutoInSyncReplicas | true |
        | inSyncReplicas           | 3    |
        | minInSyncReplicas        | 2    |
      And a SYNC_MASTER with two slaves, new brokers, with traffic
      When a slave is killed
      Then sends are acknowledged
      When a slave is killed
      Then sends are refused with code 1 and "in-sync replicas not enough"
      And no acknowledged message is lost
