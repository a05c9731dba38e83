Feature: Upgrade from DLedger to controller mode
  No broker in controller mode reads a DLedger log. The stores are converted, or the group is drained, and then emptied or
  replaced.

  Background:
    Given brokers that wait for every in-sync replica

  @CTL-CMP-15
  Rule: DLedger groups can be upgraded without leaving DLedger mode

    @id:dledger-rolling-upgrade
    Scenario: upgrading a DLedger group replica by replica keeps every message
      Given a cluster of 1 NameServer, 1 group of 3 replicas, with traffic, before the upgrade plan "dledger-one-by-one"
      When the plan is run
      Then every step of the plan succeeds
      And every acknowledged message is stored and was delivered

  @CTL-UPG-03
  Rule: DLedger stores can be converted into equal logs for controller mode

    @id:dledger-with-its-data
    Scenario: a DLedger group moves to controller mode with its messages
      Given a cluster of 1 NameServer, 1 controller, 1 group of 3 replicas, with traffic, before the upgrade plan "dledger-with-its-data"
      When the plan is run
      Then every step of the plan succeeds
      And every acknowledged message is stored and was delivered

  @CTL-UPG-06
  Rule: A drained DLedger group starts empty and keeps its topics and consumer groups
    A message of an emptied store counts as stored if it was delivered before.

    @id:dledger-reports-backlog @guide
    Scenario: an operator can see whether a DLedger group is drained
      Given a cluster of 1 NameServer, 1 controller, 1 group of 3 replicas, with traffic, before the upgrade plan "dledger-emptied"
      Then the master reports how many messages its consumers have left

    @id:dledger-emptied @guide @start
    Scenario: emptying a DLedger group while another group takes the traffic loses no message
      Given a cluster of 1 NameServer, 1 controller, 2 groups of 3 replicas, with traffic, before the upgrade plan "dledger-emptied"
      When the operator forbids writes to the group
      And the operator waits until every message of the group is consumed
      And the operator stops all replicas
      And the operator empties each store except for topics.json and subscriptionGroup.json
      And the operator installs the new release
      And the operator enables controller mode
      And the operator allows writes again
      And the operator starts the old master
      Then the upgraded master is elected
      When the operator starts the slaves
      Then the upgraded slaves join the SyncStateSet
      When the other groups are upgraded in the same way
      Then every acknowledged message is stored and was delivered

    @id:dledger-emptied-keeps-metadata @guide
    Scenario: an emptied DLedger group keeps its topics and consumer groups, and can fail over
      Given a cluster of 1 NameServer, 1 controller, 1 group of 3 replicas, with traffic, before the upgrade plan "dledger-emptied"
      And a topic and a consumer group that no client uses
      When the operator forbids writes to the group
      And the operator waits until every message of the group is consumed
      And the operator stops all replicas
      And the operator empties each store except for topics.json and subscriptionGroup.json
      And the operator installs the new release
      And the operator enables controller mode
      And the operator allows writes again
      And the operator starts the old master
      Then the upgraded master is elected
      When the operator starts the slaves
      Then the upgraded slaves join the SyncStateSet
      And every replica still has that topic and that consumer group
      And every group can fail over
      And every acknowledged message is stored and was delivered

  @CTL-UPG-07
  Rule: A new group replaces a drained DLedger group

    @id:dledger-beside
    Scenario: replacing a drained DLedger group with a new group loses no message
      Given a cluster of 1 NameServer, 1 controller, 1 group of 3 replicas, with traffic, before the upgrade plan "dledger-beside"
      When the plan is run
      Then every step of the plan succeeds
      And every acknowledged message is stored and was delivered

  @CTL-UPG-05
  Rule: A DLedger store cannot be reused in controller mode

    @id:dledger-in-place-refused
    Scenario: the rehearsal stops before a DLedger store is opened in place
      Given a cluster of 1 NameServer, 1 controller, 1 group of 3 replicas, with traffic, before the upgrade plan "dledger-in-place"
      When the plan is run
      Then the rehearsal stops before the step that would lose data

    @id:dledger-in-place-forced @gate
    Scenario: a broker in controller mode does not start on a DLedger store that is opened in place
      Given a cluster of 1 NameServer, 1 controller, 1 group of 3 replicas, with traffic, before the upgrade plan "dledger-in-place" with its harmful steps
      When the operator stops all replicas
      And the operator installs the new release
      And the operator enables controller mode
      And the operator starts all replicas
      Then every upgraded replica refuses to start

    @id:dledger-log-unread @guide
    Scenario: a broker in controller mode has none of the messages of its DLedger store
      Given a cluster of 1 NameServer, 1 controller, 1 group of 3 replicas, with traffic, before the upgrade plan "dledger-in-place" with its harmful steps
      When the operator stops all replicas
      And the operator installs the new release
      And the operator enables controller mode
      Then the old master, once started, exits or has an empty commit log

    @id:dledger-follower-log-unread @guide
    Scenario: a former DLedger follower in controller mode has none of the messages of its store
      Given a cluster of 1 NameServer, 1 controller, 1 group of 3 replicas, with traffic, before the upgrade plan "dledger-in-place" with its harmful steps
      When the operator stops all replicas
      And the operator installs the new release
      And the operator enables controller mode
      Then a former follower, once started, exits or has an empty commit log
