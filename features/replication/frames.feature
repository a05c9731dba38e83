Feature: The HA replication protocol
  A small client of Switchlab, written from the documentation alone, replicates from the master like a learner.

  Background:
    Given brokers that wait for every in-sync replica

  @CTL-DSN-08 @CTL-DSN-09
  Rule: A slave introduces itself, and the master answers with its log end, its epoch and its epoch list

    @id:learner-handshake
    Scenario: the master answers a learner's handshake with its log end, epoch and epoch list
      Given 2 replicas under an embedded controller, with traffic
      And the master changes 2 times under traffic
      When a learner introduces itself with the documented handshake
      Then the master answers with its log end, its epoch and its epoch list
      And the SyncStateSet stays the same
      And no acknowledged message is lost

  @CTL-DSN-06 @CTL-DSN-10
  Rule: Each frame of the log belongs to one epoch and names its offset, epoch, epoch start and confirm offset

    @id:learner-copies-epochs
    Scenario: a learner gets a log with several epochs in frames that each belong to one epoch
      Given 2 replicas under an embedded controller, with traffic
      And the master changes 3 times under traffic
      When a learner copies the log in the documented frames
      Then the learner has the log of the master
      And each frame belongs to one epoch of the master
      And no confirm offset is beyond the log end or smaller than the one before
      And the last confirm offset is the end of the log
      And no acknowledged message is lost

  @CTL-DSN-11
  Rule: A slave acknowledges the end of its log

    @id:learner-acknowledges
    Scenario: the master lists a learner with the log end that it acknowledged
      Given 2 replicas under an embedded controller, with traffic
      When a learner copies the log in the documented frames
      Then the master lists the learner with that log end
      And no acknowledged message is lost
