Feature: Acknowledgement of sends
  Which replicas a send waits for, and which answer a producer gets when one of them is missing.

  @CTL-BRK-19 @minInSyncReplicas
  Rule: A send is refused while fewer than minInSyncReplicas are in sync

    @id:min-in-sync-refuses @gate
    Scenario: sends are refused after a slave is killed, minInSyncReplicas=2
      Given brokers with the settings
        | minInSyncReplicas | 2 |
      And 2 replicas under an embedded controller, with traffic
      When a slave is killed
      Then sends are refused with code 1 and "in-sync replicas not enough"
      And no refused message is stored
      When every replica comes back
      Then every replica is in the SyncStateSet
      And sends are acknowledged
      And no acknowledged message is lost

    @id:min-in-sync-ignores-learner @guide
    Scenario: a learner does not count for minInSyncReplicas=2
      Given the second replica with asyncLearner=true
      And 2 replicas under an embedded controller, with traffic
      And the learner has the topic of the producers
      When an operator sets minInSyncReplicas=2 on every broker
      Then sends are refused with code 1 and "in-sync replicas not enough"
      And no refused message is stored

    @id:min-in-sync-at-start
    Scenario: sends are refused until the second replica starts, minInSyncReplicas=2
      Given brokers with the settings
        | minInSyncReplicas | 2 |
      And the second replica starts later
      And 2 replicas under an embedded controller
      When producers and consumers start
      Then sends are refused with code 1 and "in-sync replicas not enough"
      When the new broker starts
      Then every replica is in the SyncStateSet
      And sends are acknowledged
      And no acknowledged message is lost

    @id:min-in-sync-all-three @guide
    Scenario: minInSyncReplicas=3 accepts sends with three replicas, and refuses them with two
      Given brokers with the settings
        | minInSyncReplicas | 3 |
      And 3 replicas under an embedded controller
      Then each send of a single message or a batch is acknowledged
      When a slave is killed
      Then each send of a single message or a batch is refused

    @id:min-in-sync-every-write @guide
    Scenario: minInSyncReplicas=2 applies to every kind of write
      Given brokers with the settings
        | minInSyncReplicas | 2 |
      And 2 replicas under an embedded controller
      Then each kind of write is acknowledged
      When a slave is killed
      Then each kind of write is refused

    @id:min-in-sync-after-events @guide
    Scenario: minInSyncReplicas=2 accepts sends with two replicas, and refuses them with one, after a restart, a failover and a reconnection
      Given brokers with the settings
        | minInSyncReplicas | 2 |
      And 3 replicas under an embedded controller
      And the group has been through a restart, a failover and a reconnection
      When a slave is killed
      Then the slave leaves the SyncStateSet
      And each send of a single message or a batch is acknowledged
      When a slave is killed
      Then each send of a single message or a batch is refused

    @id:min-in-sync-default @guide
    Scenario: by default a master accepts sends without any slave
      Given 2 replicas under an embedded controller
      When a slave is killed
      Then only the master is in the SyncStateSet
      And each send of a single message or a batch is acknowledged

  @CTL-PAR-08
  Rule: Sends succeed as long as minInSyncReplicas are left

    @id:min-in-sync-of-three
    Scenario Outline: minInSyncReplicas=2 decides whether sends succeed after the loss of <lost> of 3 replicas
      Given brokers with the settings
        | minInSyncReplicas    | 2    |
        | allAckInSyncStateSet | true |
      And 3 replicas under an embedded controller, with traffic
      When <lost> slaves are killed
      Then <outcome>
      And no acknowledged message is lost

      Examples:
        | lost | outcome                                                         | id |
        | 1    | sends are acknowledged                                          | 1  |
        | 2    | sends are refused with code 1 and "in-sync replicas not enough" | 2  |

  @CTL-BRK-14 @allAckInSyncStateSet
  Rule: With allAckInSyncStateSet a send waits for every in-sync replica

    @id:all-ack-waits-for-slave @gate @guide
    Scenario: sends wait for a paused slave until it leaves the SyncStateSet
      Given brokers with the settings
        | allAckInSyncStateSet | true |
        | slaveTimeout         | 500  |
      And 3 replicas under an embedded controller, with traffic
      When a slave is paused
      Then sends end with FLUSH_SLAVE_TIMEOUT
      And the slave leaves the SyncStateSet after haMaxTimeSlaveNotCatchup, not before
      And sends stall for haMaxTimeSlaveNotCatchup and one check
      And messages that ended with FLUSH_SLAVE_TIMEOUT are delivered
      When the slave comes back
      Then the slave is in the SyncStateSet
      When the master is killed
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost

    @id:all-ack-every-write @guide
    Scenario: every kind of write waits for a paused slave
      Given brokers with the settings
        | allAckInSyncStateSet     | true  |
        | recallMessageEnable      | true  |
        | slaveTimeout             | 500   |
        | haMaxTimeSlaveNotCatchup | 60000 |
        | haHousekeepingInterval   | 60000 |
      And 2 replicas under an embedded controller
      Then each kind of write is acknowledged
      When a slave is paused
      Then each kind of write ends with FLUSH_SLAVE_TIMEOUT

    @id:all-ack-after-events @guide
    Scenario: single messages and batches wait for a paused slave after a restart, a failover and a reconnection
      Given brokers with the settings
        | allAckInSyncStateSet     | true  |
        | slaveTimeout             | 1000  |
        | haMaxTimeSlaveNotCatchup | 60000 |
        | haHousekeepingInterval   | 60000 |
      And 3 replicas under an embedded controller
      And the group has been through a restart, a failover and a reconnection
      Then each send of a single message or a batch is acknowledged
      When a slave is paused
      Then each send of a single message or a batch ends with FLUSH_SLAVE_TIMEOUT

  @CTL-BRK-13 @CTL-BRK-18 @allAckInSyncStateSet @inSyncReplicas
  Rule: By default a send waits for no slave

    @id:default-waits-for-no-slave @guide
    Scenario: by default sends are acknowledged while both slaves are paused and in the SyncStateSet
      Given brokers with the settings
        | slaveTimeout             | 1000   |
        | haMaxTimeSlaveNotCatchup | 600000 |
        | haHousekeepingInterval   | 600000 |
      And 3 replicas under an embedded controller
      And each send of a single message or a batch is acknowledged
      When 2 slaves are paused
      Then each send of a single message or a batch is acknowledged

  @CTL-DSN-12
  Rule: With allAckInSyncStateSet consumers get only what every in-sync replica has

    @id:all-ack-withholds-delivery @gate @ending:planned
    Scenario: consumers get no message that a paused slave lacks
      Given brokers with the settings
        | allAckInSyncStateSet | true |
        | slaveTimeout         | 500  |
      And 3 replicas under an embedded controller, with traffic
      When a slave is paused
      Then consumers get no message that the slave lacks
      And no acknowledged message is lost

  @CTL-PAR-11 @CTL-PAR-12
  Rule: Sends stall for haMaxTimeSlaveNotCatchup and one check when a slave is silent

    @id:all-ack-stall-time
    Scenario Outline: sends stall after a slave is paused, haMaxTimeSlaveNotCatchup=<limit>
      Given brokers with the settings
        | allAckInSyncStateSet     | true    |
        | haMaxTimeSlaveNotCatchup | <limit> |
        | haHousekeepingInterval   | 20000   |
      And 2 replicas under an embedded controller, with traffic
      When a slave is paused
      Then sends stall for haMaxTimeSlaveNotCatchup and one check
      And no acknowledged message is lost

      Examples:
        | limit | id   |
        | 800   | 800  |
        | 3000  | 3000 |

  @CTL-BRK-18 @inSyncReplicas
  Rule: inSyncReplicas is ignored when allAckInSyncStateSet is true

    @id:all-ack-ignores-in-sync-replicas @guide
    Scenario: inSyncReplicas=3 has no effect on two replicas with allAckInSyncStateSet
      Given brokers with the settings
        | allAckInSyncStateSet | true |
        | inSyncReplicas       | 3    |
      And 2 replicas under an embedded controller, with traffic
      When a slave is killed
      Then sends are acknowledged
      And no acknowledged message is lost

    @id:all-ack-ignores-in-sync-replicas-among-three @guide
    Scenario: inSyncReplicas=3 has no effect on three replicas with allAckInSyncStateSet, after a restart, a failover and a reconnection
      Given brokers with the settings
        | allAckInSyncStateSet | true |
        | inSyncReplicas       | 3    |
        | slaveTimeout         | 1000 |
      And 3 replicas under an embedded controller
      And the group has been through a restart, a failover and a reconnection
      When a slave is killed
      Then each send of a single message or a batch is acknowledged

  @CTL-PAR-05 @inSyncReplicas
  Rule: inSyncReplicas applies while allAckInSyncStateSet is false

    @id:in-sync-replicas-time-out @CTL-PAR-06
    Scenario Outline: sends time out after a slave is killed, inSyncReplicas=2 and enableAutoInSyncReplicas=<auto>
      Given brokers with the settings
        | inSyncReplicas           | 2      |
        | enableAutoInSyncReplicas | <auto> |
        | slaveTimeout             | 500    |
      And 2 replicas under an embedded controller, with traffic
      When a slave is killed
      Then sends end with FLUSH_SLAVE_TIMEOUT
      And the slave leaves the SyncStateSet
      And sends keep ending with FLUSH_SLAVE_TIMEOUT
      And no acknowledged message is lost

      Examples:
        | auto  | id    |
        | true  | true  |

      @guide
      Examples:
        | auto  | id    |
        | false | false |

    @id:in-sync-replicas-majority @gate
    Scenario: sends do not wait for a paused slave when two of three replicas are enough
      Given brokers with the settings
        | inSyncReplicas           | 2     |
        | haMaxTimeSlaveNotCatchup | 20000 |
      And 3 replicas under an embedded controller, with traffic
      When a slave is paused
      Then sends do not wait for it
      And no acknowledged message is lost

    @id:in-sync-replicas-all-three @guide
    Scenario: inSyncReplicas=3 acknowledges sends with three replicas, and not with two
      Given brokers with the settings
        | inSyncReplicas | 3    |
        | slaveTimeout   | 1000 |
      And 3 replicas under an embedded controller
      Then each send of a single message or a batch is acknowledged
      When a slave is killed
      Then each send of a single message or a batch ends with FLUSH_SLAVE_TIMEOUT

    @id:in-sync-replicas-every-write @guide
    Scenario: inSyncReplicas=2 applies to every kind of write
      Given brokers with the settings
        | inSyncReplicas | 2   |
        | slaveTimeout   | 500 |
      And 2 replicas under an embedded controller
      Then each kind of write is acknowledged
      When a slave is killed
      Then each kind of write ends with FLUSH_SLAVE_TIMEOUT

    @id:in-sync-replicas-after-events @guide
    Scenario: inSyncReplicas=2 acknowledges sends with two replicas, and not with one, after a restart, a failover and a reconnection
      Given brokers with the settings
        | inSyncReplicas | 2    |
        | slaveTimeout   | 1000 |
      And 3 replicas under an embedded controller
      And the group has been through a restart, a failover and a reconnection
      When a slave is killed
      Then each send of a single message or a batch is acknowledged
      When a slave is killed
      Then each send of a single message or a batch ends with FLUSH_SLAVE_TIMEOUT

  @CTL-RIP-03
  Rule: An acknowledgement needs no majority of replicas

    @id:last-replica-accepts
    Scenario Outline: sends succeed with one of 3 replicas left, allAckInSyncStateSet=<allAck>
      Given brokers with the settings
        | allAckInSyncStateSet | <allAck> |
      And 3 replicas under an embedded controller, with traffic
      When 2 slaves are killed
      Then sends are acknowledged
      And no acknowledged message is lost

      Examples:
        | allAck | id    |
        | true   | true  |
        | false  | false |

  @CTL-BRK-20
  Rule: With flushDiskType=SYNC_FLUSH a message is on disk before it is acknowledged

    @id:sync-flush-waits
    Scenario: sends wait for a slow disk with flushDiskType=SYNC_FLUSH
      Given brokers with the settings
        | flushDiskType | SYNC_FLUSH |
      And the second replica starts later
      And a group of 2 classic master/slave brokers with a new NameServer without a controller
      And producers and consumers work
      When the master has a slow disk
      Then it acknowledges only flushed messages
      And no acknowledged message is lost

    @id:sync-flush-power-loss
    Scenario: a master that loses power has every acknowledged message with flushDiskType=SYNC_FLUSH
      Given brokers with the settings
        | flushDiskType               | SYNC_FLUSH |
        | flushConsumerOffsetInterval | 1000       |
      And the second replica starts later
      And a group of 2 classic master/slave brokers with a new NameServer without a controller
      And producers and consumers work
      When the master loses power
      Then the old master comes back as master
      And it returns every acknowledged message
