Feature: Every kind of fault on every role
  Each scenario injects one fault after another into one cluster, because starting a cluster takes longer than most faults.
  Full disks come late, because a broker first checks its disk a minute after its start.

  Background:
    Given brokers that wait for every in-sync replica

  Rule: A group recovers from each fault of a slave

    @id:slave-faults @gate @slow
    Scenario: a slave can take over after each fault of its network and its disk
      Given 2 replicas under an embedded controller, with traffic
      When a slave is disconnected for 4000 ms
      Then the cluster recovers once all faults are cleared
      When a slave cannot reach the controllers for 2500 ms
      Then the cluster recovers once all faults are cleared
      When a slave receives nothing from the controllers for 2500 ms
      Then the cluster recovers once all faults are cleared
      When a slave cannot reach the brokers for 2500 ms
      Then the cluster recovers once all faults are cleared
      When a slave has a slow network for 1000 ms
      Then the cluster recovers once all faults are cleared
      When a slave has network jitter for 1000 ms
      Then the cluster recovers once all faults are cleared
      When a slave has a network that splits packets for 1000 ms
      Then the cluster recovers once all faults are cleared
      When a slave has stalled replication connections for 1000 ms
      Then the cluster recovers once all faults are cleared
      When a slave has stalled metadata connections for 1000 ms
      Then the cluster recovers once all faults are cleared
      When a slave has stalled registration connections for 1000 ms
      Then the cluster recovers once all faults are cleared
      When a slave has stalled heartbeat connections for 1000 ms
      Then the cluster recovers once all faults are cleared
      When a slave has half-open replication connections for 1000 ms
      Then the cluster recovers once all faults are cleared
      When a slave has half-open metadata connections for 1000 ms
      Then the cluster recovers once all faults are cleared
      When a slave has half-open registration connections for 1000 ms
      Then the cluster recovers once all faults are cleared
      When a slave has half-open heartbeat connections for 1000 ms
      Then the cluster recovers once all faults are cleared
      When a slave has a slow disk for 1000 ms
      Then the cluster recovers once all faults are cleared
      When a slave has a stalled disk for 1000 ms
      Then the cluster recovers once all faults are cleared
      When a slave has a full disk for 1000 ms
      Then the cluster recovers once all faults are cleared
      When the master is killed
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost

    @id:slave-restarts-under-workload @gate
    Scenario: a slave has every kind of message after it was stopped, and after it was killed
      Given brokers with the settings
        # These keys keep Apache's transaction batching from using a core.
        | transactionOpBatchInterval | 3600000 |
        | transactionOpMsgMaxSize    | 1       |
      And 2 replicas under an embedded controller
      And the production workload runs without timer, pop, typed-topics
      When a slave is terminated
      Then the group recovers with equal replicas and every protected message
      When a slave is killed
      Then the group recovers with equal replicas and every protected message
      When the master is killed
      Then the group recovers with equal replicas and every protected message
      And no message is lost that the settings protect

  Rule: A group recovers from each short fault of its master

    @id:master-faults @gate @slow
    Scenario: a group recovers after each short fault of its master's network and disk
      Given brokers with the settings
        | controllerHeartBeatTimeoutMills | 10000 |
      And 2 replicas under an embedded controller, with traffic
      When the master cannot reach the brokers for 1000 ms
      Then the cluster recovers once all faults are cleared
      When the master has a slow network for 1000 ms
      Then the cluster recovers once all faults are cleared
      When the master has network jitter for 1000 ms
      Then the cluster recovers once all faults are cleared
      When the master has a network that splits packets for 1000 ms
      Then the cluster recovers once all faults are cleared
      When the master has stalled replication connections for 1000 ms
      Then the cluster recovers once all faults are cleared
      When the master has stalled metadata connections for 1000 ms
      Then the cluster recovers once all faults are cleared
      When the master has stalled registration connections for 1000 ms
      Then the cluster recovers once all faults are cleared
      When the master has stalled heartbeat connections for 1000 ms
      Then the cluster recovers once all faults are cleared
      When the master has half-open replication connections for 1000 ms
      Then the cluster recovers once all faults are cleared
      When the master has half-open metadata connections for 1000 ms
      Then the cluster recovers once all faults are cleared
      When the master has half-open registration connections for 1000 ms
      Then the cluster recovers once all faults are cleared
      When the master has a slow disk for 1000 ms
      Then the cluster recovers once all faults are cleared
      When the master has a stalled disk for 1000 ms
      Then the cluster recovers once all faults are cleared
      When the master has a full disk for 1000 ms
      Then the cluster recovers once all faults are cleared
      # Apache's controller replaces the master when the old connection closes. Other scenarios test that under traffic.
      When producers stop
      And the master has half-open heartbeat connections for 1000 ms
      Then the group is online
      And all replicas have the same epochs and the same log
      And no acknowledged message is lost

  Rule: A group recovers from each fault of a controller, also if its master fails at the same time

    @id:controller-faults @gate @slow
    Scenario: a group recovers after each fault of the leading controller
      Given brokers with the settings
        | controllerHeartBeatTimeoutMills | 10000 |
      And a group under three controllers, with traffic
      When the leading controller has a slow network for 1000 ms
      Then the cluster recovers once all faults are cleared
      When the leading controller has network jitter for 1000 ms
      Then the cluster recovers once all faults are cleared
      When the leading controller has a network that splits packets for 1000 ms
      Then the cluster recovers once all faults are cleared
      When the leading controller has a slow disk for 1000 ms
      Then the cluster recovers once all faults are cleared
      When the leading controller has a stalled disk for 1000 ms
      Then the cluster recovers once all faults are cleared
      When a following controller cannot reach the controllers for 1000 ms
      Then the cluster recovers once all faults are cleared
      When a following controller receives nothing from the controllers for 1000 ms
      Then the cluster recovers once all faults are cleared
      When a following controller cannot reach the brokers for 1000 ms
      Then the cluster recovers once all faults are cleared
      When the leading controller is paused for 4000 ms
      Then the cluster recovers once all faults are cleared
      When the leading controller loses power
      Then the cluster recovers once all faults are cleared
      When the master and the leading controller are terminated together
      Then the cluster recovers once all faults are cleared
      When the leading controller is disconnected
      And the master is killed
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost

  Rule: A group recovers from each fault of a NameServer, also if its master fails at the same time

    @id:namesrv-faults @gate @slow
    Scenario: the routes are right after each fault of the NameServer, flushDiskType=SYNC_FLUSH
      Given brokers with the settings
        | flushDiskType | SYNC_FLUSH |
      And a group of 2 controller-mode brokers with a new NameServer and a standalone controller
      And producers and consumers work
      And every replica has the topic of the producers
      # The failover comes first, because Apache's slaves can stop copying offsets for a while after a fault of a NameServer.
      When the master and the NameServer are killed together
      Then the cluster recovers once all faults are cleared
      When the NameServer has a slow network for 1000 ms
      Then the cluster recovers once all faults are cleared
      When the NameServer has network jitter for 1000 ms
      Then the cluster recovers once all faults are cleared
      When the NameServer has a network that splits packets for 1000 ms
      Then the cluster recovers once all faults are cleared
      When the NameServer is paused for 1000 ms
      Then the cluster recovers once all faults are cleared
      When the NameServer is disconnected for 1000 ms
      Then the cluster recovers once all faults are cleared
      When the NameServer is terminated
      Then the cluster recovers once all faults are cleared
      And all replicas have the same epochs and the same log
      And no acknowledged message is lost
