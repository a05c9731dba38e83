Feature: Election between replicas with very long logs
  The controller compares how far each replica has copied the log. The difference can be larger than 2 GiB.

  @CTL-REG-23
  Rule: Among replicas that missed messages, the one with the longest log is elected

    @id:longest-log-elected @gate
    Scenario: the slave with the longest log is elected when the other is 3 GiB behind it
      Given controllers with enableElectUncleanMaster=true
      And a group under one controller
      And a second group whose slaves report logs of 1 GiB and 4 GiB
      When the master of the second group is killed
      Then the slave with 4 GiB is elected
