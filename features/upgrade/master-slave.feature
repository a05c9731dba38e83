Feature: Upgrade from classic master/slave to controller mode
  Brokers are upgraded in place, with their messages. All of these must be there afterwards, and each group can fail over.

  Background:
    Given brokers that wait for every in-sync replica

  @CTL-UPG-03 @CTL-UPG-08
  Rule: Replicas that stopped with equal logs enter controller mode with all their messages

    @id:upgrade-two-groups @quick
    Scenario: upgrading two master/slave groups one after the other keeps every message
      Given a cluster of 1 NameServer, 1 controller, 2 groups of 2 replicas, with traffic, before the upgrade plan "master-slave-aligned"
      When the operator forbids writes to the group
      And the operator waits until the commit logs are equal
      And the operator stops the slaves
      And the operator stops the master
      And the operator installs the new release
      And the operator enables controller mode
      And the operator starts the old master
      Then the upgraded master is elected
      When the operator allows writes again
      Then the upgraded master accepts writes
      When the operator starts the slaves
      Then the upgraded slaves join the SyncStateSet
      When the other groups are upgraded in the same way
      Then every group can fail over
      And every acknowledged message is stored and was delivered

    @id:upgrade-copies-log @guide @start
    Scenario: an upgrade that copies the stopped master's log to the slave keeps every message
      Given a cluster of 1 NameServer, 1 controller, 1 group of 2 replicas, with traffic, before the upgrade plan "master-slave-by-copy"
      When the operator stops the slaves
      And the operator waits until the master has messages that its slaves lack
      And the operator stops the master
      And the operator replaces each slave's store with a copy of the master's
      Then the stores have equal commit logs
      When the operator installs the new release
      And the operator enables controller mode
      And the operator starts the old master
      Then the upgraded master is elected
      And the upgraded master accepts writes
      When the operator starts the slaves
      Then the upgraded slaves join the SyncStateSet
      And every group can fail over
      And every acknowledged message is stored and was delivered

  @CTL-UPG-02
  Rule: Old NameServers are enough when standalone controllers are added

    @id:upgrade-standalone-controller @CTL-UPG-03 @guide
    Scenario: a group with old NameServers gets failover from a standalone controller
      Given a cluster of 1 NameServer, 1 controller, 1 group of 2 replicas, with traffic, before the upgrade plan "master-slave-beside-old-nameservers"
      When the plan is run
      Then every step of the plan succeeds
      And every group can fail over
      And every acknowledged message is stored and was delivered

  @CTL-UPG-04
  Rule: With unequal logs the old master must start first, or messages that only it has are lost
    The guide offers this order as a way into controller mode, so the group must also be able to fail over afterwards. Where it
    cannot, make the logs equal first: starting a slave first is never better.

    @id:upgrade-master-first @guide @CTL-UPG-16 @start
    Scenario: no message is lost when the old master starts first after an upgrade
      Given a cluster of 1 NameServer, 1 controller, 1 group of 2 replicas, with traffic, before the upgrade plan "master-slave-master-first"
      When the operator stops the slaves
      And the operator waits until the master has messages that its slaves lack
      And the operator stops the master
      And the operator installs the new release
      And the operator enables controller mode
      And the operator starts the old master
      Then the upgraded master is elected
      And the upgraded master accepts writes
      When the operator starts the slaves
      Then the upgraded slaves join the SyncStateSet
      And every group can fail over
      And every acknowledged message is stored and was delivered

    @id:upgrade-slave-first-refused
    Scenario: the rehearsal stops before a slave that lacks messages starts first
      Given a cluster of 1 NameServer, 1 controller, 1 group of 2 replicas, with traffic, before the upgrade plan "master-slave-slave-first"
      When the plan is run
      Then the rehearsal stops before the step that would lose data

    @id:upgrade-slave-first-forced @guide
    Scenario: messages that a slave lacks are lost when it starts first after an upgrade
      Given a cluster of 1 NameServer, 1 controller, 1 group of 2 replicas, with traffic, before the upgrade plan "master-slave-slave-first" with its harmful steps
      When the operator stops the slaves
      And the operator waits until the master has messages that its slaves lack
      And the operator stops the master
      And the operator installs the new release
      And the operator enables controller mode
      And the operator starts the slaves
      Then an upgraded slave is elected
      When the operator starts the old master
      Then the upgraded master joins the SyncStateSet
      And exactly the messages that the slave lacked are lost
