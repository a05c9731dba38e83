Feature: Trouble with disk, clock and network
  A server works on, or says why it does not. No acknowledged message is lost.

  Background:
    Given brokers that wait for every in-sync replica

  Rule: A broker refuses messages while its disk is full

    @id:full-disk
    Scenario: a master with a full disk refuses messages until space is freed
      Given a group under one controller, with traffic
      When the master has a full disk
      Then sends are refused with code 14 and "the broker's disk is full"
      And no refused message is stored
      When the master comes back
      Then sends are acknowledged
      And every replica is in the SyncStateSet
      When the master is killed
      Then another replica becomes master and accepts writes
      And no acknowledged message is lost

  @CTL-OPS-10
  Rule: Messages are found by their keys after a crash

    @id:slave-with-many-files-elected @ending:succession
    Scenario: a slave with several log files finds messages by key after it is killed and then elected
      Given brokers with the settings
        | mappedFileSizeCommitLog | 1048576 |
      And a group under one controller, with traffic
      And producers that send large messages as fast as they can
      And the master writes 2048 KiB
      And the large messages stop
      # A broker writes its checkpoint when it stops, and recovery starts 3 seconds before the checkpoint.
      And the SyncStateSet stays the same for 4000 ms
      And a slave is terminated
      And it leaves the SyncStateSet
      And it comes back
      And every replica is in the SyncStateSet
      When a slave is killed
      And it leaves the SyncStateSet
      And it comes back
      And every replica is in the SyncStateSet
      And the master is killed
      Then another replica becomes master and accepts writes
      And the new master finds messages by key

  Rule: A slave stays in sync despite network jitter

    @id:jittery-replication
    Scenario: a slave stays in sync despite network jitter at the master
      Given a group under one controller, with traffic
      When the master has network jitter
      Then it acknowledges sends unevenly
      And no replica left the SyncStateSet meanwhile
      And no acknowledged message is lost

  Rule: A wrong clock causes no role change and no message loss

    @id:master-clock-jumps
    Scenario: no message is lost when the master's clock jumps ahead and back
      Given a group under one controller, with traffic
      When the master has a clock that jumps
      Then it stores messages with future timestamps
      When it comes back
      Then sends are acknowledged
      And at most one broker was master in each epoch
      And no acknowledged message is lost

    @id:leader-clock-jumps
    Scenario: the group stays online when the leading controller's clock jumps ahead and back
      Given a group under three controllers, with traffic
      When the leading controller has a clock that jumps
      And the leading controller comes back
      Then the group is online
      And at most one broker was master in each epoch
      And no acknowledged message is lost

  Rule: Servers work when the network splits their data into small packets

    @id:sliced-traffic @ending:killed @quick
    Scenario: replication, requests to controllers and sends work when their data arrives in small pieces
      Given brokers with the settings
        | haMaxTimeSlaveNotCatchup        | 15000 |
        | haHousekeepingInterval          | 20000 |
        | controllerHeartBeatTimeoutMills | 10000 |
      And a group under one controller, with traffic
      When a slave has a network that splits packets
      Then sends that arrive in small pieces are acknowledged
      And no replica left the SyncStateSet meanwhile
      When the master is killed
      Then another replica becomes master and accepts writes
      And the old master comes back as a slave
      And all replicas have the same epochs and the same log
      And no acknowledged message is lost

    @id:sliced-election
    Scenario: controllers elect a master while their messages arrive in small pieces
      Given a group under three controllers, with traffic
      When the leading controller has a network that splits packets
      And the master is killed
      Then another replica becomes master and accepts writes
      And the old master comes back as a slave
      And at most one broker was master in each epoch
      And no acknowledged message is lost

  Rule: A fault of one kind of connection loses no message

    @id:stalled-connections
    Scenario: a slave rejoins after each kind of its connections has stalled
      Given a group under one controller, with traffic
      When a slave has stalled metadata connections for 1000 ms
      And a slave has stalled registration connections for 1000 ms
      And the second replica has stalled replication connections
      Then the second replica leaves the SyncStateSet
      And the second replica counts as alive
      When the second replica comes back
      And every replica is in the SyncStateSet
      And the second replica has stalled heartbeat connections
      Then the second replica counts as dead
      When the second replica comes back
      Then the second replica counts as alive
      And no acknowledged message is lost

    @id:half-open-connections
    Scenario: a slave reconnects while its former connections stay open at the other end
      Given a group under one controller, with traffic
      When a slave has half-open metadata connections for 1000 ms
      And a slave has half-open registration connections for 1000 ms
      And a slave has half-open heartbeat connections for 1000 ms
      And a slave has half-open replication connections for 6000 ms
      Then every replica is in the SyncStateSet
      And all replicas have the same epochs and the same log
      And no acknowledged message is lost
