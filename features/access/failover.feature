Feature: Failover with access control
  A secured group can look healthy until its master is lost. Slaves copy the log without an account. For topics, consumer
  groups and offsets they need one, and users and rules they never copy.

  Background:
    Given brokers that wait for every in-sync replica
    And brokers with access control

  @CTL-ACC-01
  Rule: A new master has the metadata that it copied with the brokers' account

    @id:acl-topics-survive
    Scenario: topics of a master with access control survive a failover
      Given a group under one controller, with traffic
      When topics are created and get a message each
      Then every replica has these topics
      When the master is killed
      Then another replica becomes master and accepts writes
      And the new master returns the messages of these topics
      And no acknowledged message is lost

    @id:acl-groups-survive
    Scenario: consumer groups of a master with access control survive a failover
      Given a group under one controller, with traffic
      And topics and consumer groups are created
      And every replica has these topics and consumer groups
      When the master is killed
      Then another replica becomes master and accepts writes
      And the new master has these topics and consumer groups
      And no acknowledged message is lost

    @id:acl-offsets-survive
    Scenario: consumer offsets of a master with access control survive a failover
      Given a group under one controller, with traffic
      And a consumer group whose committed offsets the slaves had time to copy
      When the master is killed
      Then another replica becomes master and accepts writes
      And the new master has the committed offsets of the consumer group
      And no acknowledged message is lost

    @id:acl-files-groups-survive
    Scenario: consumer groups of old brokers with accounts in files survive a failover
      Given three old brokers in a DLedger group, with traffic
      And topics and consumer groups are created
      And every replica has these topics and consumer groups
      When the master is killed
      Then another replica becomes master and accepts writes
      And the new master has these topics and consumer groups
      And no acknowledged message is lost

  @CTL-ACC-02
  Rule: Users and ACL rules that an operator creates on every broker still apply after a failover

    @id:acl-user-survives @ending:killed @quick
    Scenario: a new master knows a user and its rules
      Given a group under one controller, with traffic
      And a user on every broker who can read the topic but not send to it
      When the master is killed
      Then another replica becomes master and accepts writes
      And the new master lets this user read but not send
      And no acknowledged message is lost

  @CTL-ACC-03
  Rule: Brokers without an account replicate the log, but copy no tables

    @id:acl-brokers-without-account
    Scenario: without an account, a new master has only the topics and consumer groups that its log records
      Given brokers with the settings
        | innerClientAuthenticationCredentials | |
      And a group under one controller, with traffic
      When topics with a message type and consumer groups are created
      And the master is killed
      Then the new master lacks the topics and consumer groups that are not in its log, because brokers have no account

    @id:acl-fixed-slave-without-account @slow
    Scenario: without an account, a slave with a fixed role lacks new topics and consumer groups
      Given brokers with the settings
        | innerClientAuthenticationCredentials | |
      And a group of 2 classic master/slave brokers with a new NameServer without a controller
      And the group is online
      When topics with a message type and consumer groups are created
      # A slave with a fixed role first copies its master's tables a minute after its start.
      And the scenario waits for 66 s
      Then the slave lacks these topics and consumer groups, because brokers have no account
