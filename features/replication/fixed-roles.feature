Feature: Classic master/slave replication
  Without controller mode the configuration file says which broker is master and which replicas it waits for.

  @CTL-PAR-01
  Rule: A slave has every message of the master and serves it when slaveReadEnable is set

    @id:fixed-slave-serves
    Scenario Outline: the slave of <release> brokers with <role> serves every message
      Given brokers with the settings
        | slaveReadEnable | true |
      And a <role> with a slave, <release> brokers, with traffic
      When a slave has a network that splits packets
      And sends are acknowledged
      And producers stop
      Then the slave returns every acknowledged message
      And no acknowledged message is lost

      Examples:
        | release | role         | id               |
        | old     | ASYNC_MASTER | old-async-master |
        | old     | SYNC_MASTER  | old-sync-master  |
        | new     | ASYNC_MASTER | new-async-master |

      @gate
      Examples:
        | release | role         | id               |
        | new     | SYNC_MASTER  | new-sync-master  |

  @CTL-PAR-01
  Rule: An old SYNC_MASTER reports that its slave is missing

    @id:old-sync-master-loses-slave @ending:killed @quick
    Scenario: sends end with SLAVE_NOT_AVAILABLE when the slave of an old SYNC_MASTER is killed
      Given a SYNC_MASTER with a slave, old brokers, with traffic
      When a slave is killed
      Then sends end with SLAVE_NOT_AVAILABLE
      And no acknowledged message is lost

  @CTL-PAR-01
  Rule: A new SYNC_MASTER waits for inSyncReplicas, an ASYNC_MASTER for no slave

    @id:fixed-master-loses-slave
    Scenario Outline: sends end with <outcome> when the slave of a new <role> is killed, inSyncReplicas=<count>
      Given brokers with the settings
        | inSyncReplicas | <count> |
        | slaveTimeout   | 500     |
      And a <role> with a slave, new brokers, with traffic
      When a slave is killed
      Then sends end with <outcome>
      And no acknowledged message is lost

      Examples:
        | role         | count | outcome             | id            |
        | ASYNC_MASTER | 2     | SEND_OK             | async-master  |

      @CTL-CMP-15 @guide
      Examples:
        | role         | count | outcome             | id            |
        | SYNC_MASTER  | 1     | SEND_OK             | sync-master-1 |

      @gate
      Examples:
        | role         | count | outcome             | id            |
        | SYNC_MASTER  | 2     | FLUSH_SLAVE_TIMEOUT | sync-master-2 |

  @CTL-PAR-02
  Rule: Other replication settings have no effect on classic master/slave brokers

    @id:sync-master-ignores-setting
    Scenario Outline: <key>=<value> has no effect on a SYNC_MASTER
      Given brokers with the settings
        | inSyncReplicas | 2       |
        | slaveTimeout   | 500     |
        | <key>          | <value> |
      And a SYNC_MASTER with a slave, new brokers, with traffic
      When a slave is killed
      Then sends end with FLUSH_SLAVE_TIMEOUT
      And no acknowledged message is lost

      Examples:
        | key                      | value | id                       |
        | minInSyncReplicas        | 2     | minInSyncReplicas        |
        | enableAutoInSyncReplicas | true  | enableAutoInSyncReplicas |
        | allAckInSyncStateSet     | true  | allAckInSyncStateSet     |
        | haMaxGapNotInSync        | 1     | haMaxGapNotInSync        |
        | haMaxTimeSlaveNotCatchup | 100   | haMaxTimeSlaveNotCatchup |

  @CTL-PAR-03
  Rule: With enableSlaveActingMaster, enableAutoInSyncReplicas lowers inSyncReplicas down to minInSyncReplicas

    @id:fixed-auto-in-sync
    Scenario Outline: enableAutoInSyncReplicas=<auto> and minInSyncReplicas=<least> decide whether sends succeed without the slave
      Given brokers with the settings
        | enableSlaveActingMaster  | true    |
        | inSyncReplicas           | 2       |
        | enableAutoInSyncReplicas | <auto>  |
        | minInSyncReplicas        | <least> |
      And a SYNC_MASTER with a slave, new brokers, with traffic
      When a slave is killed
      Then <outcome>
      And no acknowledged message is lost

      Examples:
        | auto  | least | outcome                                                         | id     |
        | true  | 1     | sends are acknowledged                                          | true-1 |
        | true  | 2     | sends are refused with code 1 and "in-sync replicas not enough" | true-2 |
        | false | 1     | sends are refused with code 1 and "in-sync replicas not enough" | false  |

  @CTL-PAR-04
  Rule: With enableSlaveActingMaster, haMaxGapNotInSync decides which slaves count

    @id:fixed-max-gap
    Scenario Outline: sends end with <outcome> when a slave is paused, haMaxGapNotInSync=<gap>
      Given brokers with the settings
        | enableSlaveActingMaster  | true  |
        | inSyncReplicas           | 2     |
        | enableAutoInSyncReplicas | true  |
        | haMaxGapNotInSync        | <gap> |
        | slaveTimeout             | 500   |
        | haHousekeepingInterval   | 20000 |
      And a SYNC_MASTER with a slave, new brokers, with traffic
      When a slave is paused
      Then sends end with <outcome>
      And no acknowledged message is lost

      Examples:
        | gap       | outcome             | id        |
        | 4096      | SEND_OK             | 4096      |
        | 268435456 | FLUSH_SLAVE_TIMEOUT | 268435456 |

  @CTL-PAR-14
  Rule: With enableSlaveActingMaster and supportActingMaster a slave stands in for an absent master

    @id:fixed-read-from-slave @quick
    Scenario: a slave acts as master for consumers while its master is down
      Given brokers with the settings
        | enableSlaveActingMaster | true |
      And the first NameServer with supportActingMaster=true
      And a SYNC_MASTER with a slave, new brokers, with traffic
      When the master is killed
      Then the second replica stands in for the master
      And the old master comes back as master

  @CTL-CMP-04
  Rule: A new NameServer tells old slaves who their master is

    @id:old-slave-with-new-namesrv @ending:killed @quick
    Scenario: the slave of old brokers with a new NameServer serves every message
      Given brokers with the settings
        | slaveReadEnable | true |
      And a group of 2 old brokers with a new NameServer without a controller
      And producers and consumers work
      When producers stop
      Then the slave returns every acknowledged message
      And no acknowledged message is lost
