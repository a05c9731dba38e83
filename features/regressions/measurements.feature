Feature: Metrics, threads and latency of a healthy group

  @CTL-REG-57
  Rule: The controller's metrics count every active broker

    @id:active-broker-metric
    Scenario: the metrics of a controller count both running replicas
      Given a single controller that exports metrics
      And a group under one controller
      Then the controller counts every running replica in its metrics

  @CTL-REG-58
  Rule: A closed HA connection leaves no thread

    @id:ha-connection-threads
    Scenario: connections to the HA port leave no threads behind when they close
      Given 2 replicas under an embedded controller
      Then the master keeps no threads for closed HA connections

  @CTL-REG-59
  Rule: A send is acknowledged as soon as the last slave has the message

    @id:slow-third-replica @gate
    Scenario: sends are acknowledged within a second when one of two slaves responds later than the other
      Given brokers that wait for every in-sync replica
      And 3 replicas under an embedded controller
      When a slave has a slow network
      Then the master acknowledges single sends within a second
      And provided that the slave has not left the SyncStateSet
