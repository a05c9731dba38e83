Feature: A master that is replaced while it runs
  The old master steps down as soon as it learns of the election, and acknowledges nothing that its successor lacks.

  @CTL-PAR-10 @CTL-DSN-14
  Rule: A replaced master refuses sends as soon as it is notified

    @id:replaced-master-steps-down @gate
    Scenario: a master refuses sends right after an operator has elected its slave
      Given brokers that wait for every in-sync replica
      And a group under one controller, with traffic
      And producers stop
      When an operator elects the second replica
      Then the first replica refuses sends 600 ms later
      And the second replica is the master
      When producers start again
      Then producers and consumers work
      And every replica is in the SyncStateSet
      And all replicas have the same epochs and the same log
      And no acknowledged message is lost

    @id:idle-paused-master-steps-down @gate
    Scenario: a master that is paused while nothing is sent is replaced, and follows its successor when it resumes
      Given brokers that wait for every in-sync replica
      And a group under one controller, with traffic
      And producers stop
      When the master is paused
      Then the second replica is the master
      When producers start again
      And sends are acknowledged
      Then the old master comes back as a slave
      And at most one broker was master in each epoch
      And all replicas have the same epochs and the same log
      And no acknowledged message is lost

  @CTL-PAR-10
  Rule: A replaced master does not acknowledge the sends that it was processing

    @id:replaced-while-storing @gate @CTL-BRK-14 @guide
    Scenario: no message is lost when a master is replaced between admitting a message and storing it
      Given brokers with the settings
        | allAckInSyncStateSet | true |
      And a group under one controller, with traffic
      And producers stop
      And a patient producer that waits 30 s for each response
      And the master is held before it stores an admitted message
      When an operator elects the second replica
      And the first replica is a slave
      And the first replica comes back
      And the patient producer stops
      And producers start again
      And sends are acknowledged
      Then no acknowledged message is lost
