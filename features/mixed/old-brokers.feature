@mixed @old-guest
Feature: Two implementations in one DLedger group
  Old brokers of both implementations store the same DLedger log, each in its own files. --guest names the second one.

  Rule: Brokers of both implementations work together as leaders and followers, with failover

    @id:mixed-dledger-failover
    Scenario: a DLedger group of two implementations replaces its killed master
      Given a DLedger group of two brokers of the implementation under test and one of the second, with traffic
      When the master is killed
      Then another replica becomes master and accepts writes
      And the old master comes back as a slave
      And every replica returns the same messages
      And no acknowledged message is lost

  Rule: Each implementation opens the store of the other

    @id:mixed-dledger-store
    Scenario Outline: a broker of the <reader> opens the DLedger store of the <writer>
      Given a DLedger broker of the <writer>, with traffic
      When that broker stops, and a broker of the <reader> starts with its store
      Then the second broker returns the same messages

      Examples:
        | writer                    | reader                    | id     |
        | implementation under test | second implementation     | target |
        | second implementation     | implementation under test | guest  |
