Feature: Messages that do not fit into a commit log file

  @CTL-REG-70
  Rule: A message that cannot be stored is not acknowledged

    @id:oversized-message @gate
    Scenario: a message that is larger than a commit log file is refused
      Given brokers with the settings
        | mappedFileSizeCommitLog | 262144 |
      And a group under one controller, with traffic
      Then the master refuses a message that is larger than a commit log file
