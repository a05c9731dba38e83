Feature: Every kind of fault on every role
  Each scenario injects one fault after another into one cluster, because starting a cluster takes longer than most faults.

  Background:
    Given brokers with the settings
      | allAckInSyncStateSet       | true    |
      # The next three keys save CPU time on Apache's brokers.
      | transactionOpBatchInterval | 3600000 |
      | transactionOpMsgMaxSize    | 1       |
      | reviveQueueNum             | 1       |

  Rule: A group recovers from each fault of a slave

    @id:slave-network-faults @gate
    Scenario: a slave rejoins after each network fault
      Given 2 replicas under an embedded controller
      And the production workload runs without typed-topics
      When a slave is disconnected for 4000 ms
      Then the group recovers with equal replicas and every protected message
      When a slave cannot reach the controllers for 2500 ms
      Then the group recovers with equal replicas and every protected message
      When a slave receives nothing from the controllers for 2500 ms
      Then the group recovers with equal replicas and every protected message
      When a slave cannot reach the brokers for 2500 ms
      Then the group recovers with equal replicas and every protected message
      When a slave has a slow network for 1500 ms
      Then the group recovers with equal replicas and every protected message
      When a slave has network jitter for 1500 ms
      Then the group recovers with equal replicas and every protected message
      When a slave has a network that splits packets for 1500 ms
      Then the group recovers with equal replicas and every protected message
      When a slave has stalled replication connections for 1500 ms
      Then the group recovers with equal replicas and every protected message
      When a slave has stalled metadata connections for 1500 ms
      Then the group recovers with equal replicas and every protected message
      When a slave has stalled registration connections for 1500 ms
      Then the group recovers with equal replicas and every protected message
      When a slave has stalled heartbeat connections for 1500 ms
      Then the group recovers with equal replicas and every protected message
      When a slave has half-open replication connections for 1500 ms
      Then the group recovers with equal replicas and every protected message
      When a slave has half-open metadata connections for 1500 ms
      Then the group recovers with equal replicas and every protected message
      When a slave has half-open registration connections for 1500 ms
      Then the group recovers with equal replicas and every protected message
      When a slave has half-open heartbeat connections for 1500 ms
      Then the group recovers with equal replicas and every protected message
      And the workload loses no message that the settings protect

    @id:slave-machine-faults @gate
    Scenario: a slave can take over after each fault of its process and its disk
      Given 2 replicas under an embedded controller
      And the production workload runs without timer,typed-topics
      When a slave is terminated
      Then the group recovers with equal replicas and every protected message
      When a slave is killed
      Then the group recovers with equal replicas and every protected message
      When a slave is paused for 4000 ms
      Then the group recovers with equal replicas and every protected message
      When a slave loses power
      Then the group recovers with equal replicas and every protected message
      When a slave has a slow disk for 1500 ms
      Then the group recovers with equal replicas and every protected message
      When a slave has a stalled disk for 1500 ms
      Then the group recovers with equal replicas and every protected message
      When the master is killed
      Then the group recovers with equal replicas and every protected message
      And the workload loses no message that the settings protect

  Rule: A group recovers from each fault of a master that causes no election

    Background:
      Given brokers with the settings
        | controllerHeartBeatTimeoutMills | 10000 |

    @id:master-network-faults @gate
    Scenario: a master continues after each short network fault
      Given 2 replicas under an embedded controller
      And the production workload runs without typed-topics
      When the master cannot reach the controllers for 1500 ms
      Then the group recovers with equal replicas and every protected message
      When the master receives nothing from the controllers for 1500 ms
      Then the group recovers with equal replicas and every protected message
      When the master cannot reach the brokers for 1500 ms
      Then the group recovers with equal replicas and every protected message
      When the master has a slow network for 1500 ms
      Then the group recovers with equal replicas and every protected message
      When the master has network jitter for 1500 ms
      Then the group recovers with equal replicas and every protected message
      When the master has a network that splits packets for 1500 ms
      Then the group recovers with equal replicas and every protected message
      When the master has stalled replication connections for 1500 ms
      Then the group recovers with equal replicas and every protected message
      When the master has stalled metadata connections for 1500 ms
      Then the group recovers with equal replicas and every protected message
      When the master has stalled registration connections for 1500 ms
      Then the group recovers with equal replicas and every protected message
      When the master has stalled heartbeat connections for 1500 ms
      Then the group recovers with equal replicas and every protected message
      When the master has half-open replication connections for 1500 ms
      Then the group recovers with equal replicas and every protected message
      When the master has half-open metadata connections for 1500 ms
      Then the group recovers with equal replicas and every protected message
      When the master has half-open registration connections for 1500 ms
      Then the group recovers with equal replicas and every protected message
      When the master has half-open heartbeat connections for 1500 ms
      Then the group recovers with equal replicas and every protected message
      And the workload loses no message that the settings protect

    @id:broker-disk-faults @gate @slow
    Scenario: brokers continue after their disks were slow, stalled or full
      Given 2 replicas under an embedded controller
      And the production workload runs without timer,typed-topics
      When the master has a slow disk for 1500 ms
      Then the group recovers with equal replicas and every protected message
      When the master has a stalled disk for 1500 ms
      Then the group recovers with equal replicas and every protected message
      When the master and a slave have a full disk together for 1500 ms
      Then the group recovers with equal replicas and every protected message
      And the workload loses no message that the settings protect

  Rule: A group recovers from each fault of a controller, also if its master fails at the same time

    @id:controller-faults @gate
    Scenario: a group recovers after each fault of the leading controller
      Given a group under three controllers
      And the production workload runs without typed-topics
      When the leading controller has a slow network for 1500 ms
      Then the group recovers with equal replicas and every protected message
      When the leading controller has network jitter for 1500 ms
      Then the group recovers with equal replicas and every protected message
      When the leading controller has a network that splits packets for 1500 ms
      Then the group recovers with equal replicas and every protected message
      When the leading controller cannot reach the controllers for 2500 ms
      Then the group recovers with equal replicas and every protected message
      When the leading controller receives nothing from the controllers for 2500 ms
      Then the group recovers with equal replicas and every protected message
      When the leading controller cannot reach the brokers for 2500 ms
      Then the group recovers with equal replicas and every protected message
      When the leading controller has a slow disk for 1500 ms
      Then the group recovers with equal replicas and every protected message
      When the leading controller has a stalled disk for 1500 ms
      Then the group recovers with equal replicas and every protected message
      When the leading controller is paused for 4000 ms
      Then the group recovers with equal replicas and every protected message
      When the leading controller is disconnected
      And the master is killed
      Then another replica becomes master and accepts writes
      And the group recovers with equal replicas and every protected message
      When the leading controller loses power
      Then the group recovers with equal replicas and every protected message
      When the master and the leading controller are terminated together
      Then the group recovers with equal replicas and every protected message
      And the workload loses no message that the settings protect

  Rule: A group recovers from each fault of a NameServer, also if its master fails at the same time

    @id:namesrv-faults @gate
    Scenario: the routes are right after each fault of the NameServer
      Given a group of 2 controller-mode brokers with a new NameServer and a standalone controller
      And the production workload runs
      When the NameServer has a slow network for 1500 ms
      Then the group recovers with equal replicas and every protected message
      When the NameServer has network jitter for 1500 ms
      Then the group recovers with equal replicas and every protected message
      When the NameServer has a network that splits packets for 1500 ms
      Then the group recovers with equal replicas and every protected message
      When the NameServer is paused for 2500 ms
      Then the group recovers with equal replicas and every protected message
      When the NameServer is disconnected for 2500 ms
      Then the group recovers with equal replicas and every protected message
      When the NameServer is terminated
      Then the group recovers with equal replicas and every protected message
      When the master and the NameServer are killed together
      Then the group recovers with equal replicas and every protected message
      And the workload loses no message that the settings protect
