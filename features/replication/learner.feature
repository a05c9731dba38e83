Feature: Learners (asyncLearner)
  A replica with asyncLearner=true copies the log. It never becomes master, and no send waits for it.

  Background:
    Given brokers with the settings
      | allAckInSyncStateSet     | true  |
      | haMaxTimeSlaveNotCatchup | 8000  |
      | haHousekeepingInterval   | 20000 |

  @CTL-BRK-16 @asyncLearner
  Rule: A learner never enters the SyncStateSet and is never elected

    @id:learner-not-elected @gate
    Scenario: a learner does not replace the only master
      Given the second replica with asyncLearner=true
      And 2 replicas under an embedded controller, with traffic
      When the master is killed
      Then no other replica becomes master
      And the old master comes back as master
      And no acknowledged message is lost

    @id:slave-elected-over-learner
    Scenario: a slave replaces the master, not the learner
      Given the third replica with asyncLearner=true
      And 3 replicas under an embedded controller, with traffic
      When the master is killed
      Then another replica becomes master and accepts writes
      And the learner stays outside the SyncStateSet
      And no acknowledged message is lost

    @id:learner-registers-first @gate @guide @start
    Scenario: a learner that registers first in a new group does not become master
      Given the second replica with asyncLearner=true
      And the first replica starts later
      When a group of 2 controller-mode brokers starts with a new NameServer with an embedded controller
      Then the group stays offline
      When the new broker starts
      Then only the new broker is in the SyncStateSet
      And producers and consumers work
      And the learner stays outside the SyncStateSet
      And no acknowledged message is lost

    @id:learner-not-elected-unclean @guide
    Scenario: a learner is not elected with enableElectUncleanMaster=true
      Given controllers with enableElectUncleanMaster=true
      And the second replica with asyncLearner=true
      And 2 replicas under an embedded controller, with traffic
      When the master is killed
      Then no other replica becomes master
      And the old master comes back as master
      And no acknowledged message is lost

    @id:learner-after-events @guide @CTL-BRK-17
    Scenario: a learner copies the log and stays outside the SyncStateSet after a restart, a failover and a reconnection
      Given the third replica with asyncLearner=true
      And 3 replicas under an embedded controller
      When the group has been through a restart, a failover and a reconnection
      And producers and consumers work
      Then the learner stays outside the SyncStateSet
      When the learner is paused
      Then sends do not wait for it

    @id:learner-default @guide
    Scenario: by default a replica is no learner
      When a group of 2 controller-mode brokers starts with a new NameServer with an embedded controller
      Then every replica is in the SyncStateSet

  @CTL-BRK-17 @CTL-PAR-13 @asyncLearner
  Rule: A learner replicates every message, and no send waits for it

    @id:learner-has-same-log @id:learner-outside-set @CTL-BRK-16 @guide
    Scenario: a learner has the same log as the master, and stays outside the SyncStateSet
      Given the second replica with asyncLearner=true
      And 2 replicas under an embedded controller, with traffic
      When the learner has caught up
      Then the learner stays outside the SyncStateSet
      And all replicas have the same epochs and the same log
      And no acknowledged message is lost

    @id:sends-ignore-learner @guide @start
    Scenario: sends do not wait for a paused learner
      Given the third replica with asyncLearner=true
      And 3 replicas under an embedded controller, with traffic
      When the learner is paused
      Then sends do not wait for it
      And no acknowledged message is lost
