Feature: Single messages of each kind
  Each message goes to a named broker, whatever the routes say.

  @CTL-CMP-13
  Rule: Clients need no change for controller mode

    @id:direct-kinds-after-failover @gate
    Scenario: a new master delivers a message of each kind that the old one acknowledged
      Given brokers with the settings
        | allAckInSyncStateSet | true |
        | slaveReadEnable      | true |
      And 2 replicas under an embedded controller
      When the master is sent 3 direct batch messages
      And the master is sent 3 direct ordered messages
      And the master is sent 1 direct transactional message
      Then the slave delivers the direct messages within 20 s
      And a direct ordinary message to the slave is refused
      When the master is sent 1 direct undecided transactional message
      And the master is sent 1 direct delayed message
      And the master is sent 1 direct message with a timer of 10 s
      Then the master delivers none of the latest direct messages for 1 s
      When the master is killed
      Then the new master delivers the direct messages
