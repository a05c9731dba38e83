Feature: Rolling restart of brokers

  Background:
    Given brokers that wait for every in-sync replica

  @CTL-DSN-20
  Rule: A group in controller mode restarts replica by replica and loses no message

    @id:rolling-restart
    Scenario: a rolling restart with slaves first and the master last keeps every message
      Given a cluster of 1 NameServer, 1 controller, 1 group of 3 replicas, with traffic, before the upgrade plan "rolling-restart"
      When the plan is run
      Then every step of the plan succeeds
      And every acknowledged message is stored and was delivered
