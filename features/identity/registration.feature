Feature: Broker id registration
  A broker requests an id from the controllers when it starts for the first time.

  Background:
    Given brokers that wait for every in-sync replica

  @CTL-ID-01 @CTL-ID-04
  Rule: Broker ids of a group start at 1, and a new broker gets the next one

    @id:next-broker-id
    Scenario: a second broker starts and gets the next broker id
      Given the second replica starts later
      And 2 replicas under an embedded controller, with traffic
      When the new broker starts
      Then the broker ids start at 1 and have no gap
      And no acknowledged message is lost

  @CTL-ID-06 @CTL-ID-07
  Rule: A broker id belongs to one broker; another broker that requests it gets a different one

    @id:concurrent-registration
    Scenario: two new brokers start together and get different broker ids
      Given the second replica starts later
      And the third replica starts later
      And 3 replicas under an embedded controller, with traffic
      When both new brokers start together
      Then the broker ids start at 1 and have no gap
      And no acknowledged message is lost

    @id:taken-id-requested
    Scenario: a request for a broker id that is already assigned is refused
      Given a group under one controller, with traffic
      When a broker id that is already assigned is requested with another check code
      Then the request is refused with CONTROLLER_BROKER_ID_INVALID
      And the next broker id stays the same
      And no acknowledged message is lost

  @CTL-ID-12
  Rule: A broker that repeats its request gets the same broker id

    @id:id-requested-twice
    Scenario: a broker id that is requested twice with the same check code is assigned once
      Given a group under one controller, with traffic
      When a broker id is requested twice with the same check code
      Then the request gets the documented response code
      And the next broker id is higher by one
      And no acknowledged message is lost

  Rule: A broker that is killed during registration wastes no broker id

    @id:killed-during-registration
    Scenario Outline: no broker id is wasted when a new broker is killed before <moment>
      Given the second replica starts later
      And 2 replicas under an embedded controller, with traffic
      When the new broker is killed before <moment>
      And it comes back
      Then the broker ids start at 1 and have no gap
      And no acknowledged message is lost

      @CTL-ID-11
      Examples:
        | moment                  | id                 |
        | it reaches a controller | reaches-controller |

      @CTL-ID-05 @CTL-ID-12
      Examples:
        | moment                            | id                 |
        | its id is assigned                | id-assigned        |
        | it learns that its id is assigned | learns-id-assigned |

      @CTL-ID-08
      Examples:
        | moment                    | id         |
        | it has registered         | registered |
        | it is in the SyncStateSet | in-set     |

  @CTL-BRK-21
  Rule: Controllers assign ids and roles, whatever the brokers' files say

    @id:id-and-role-from-controller @guide
    Scenario: the first broker becomes master with id 1 although its file has brokerId=7 and brokerRole=SLAVE
      Given brokers that wait for every in-sync replica
      And the first replica with brokerId=7
      And the first replica with brokerRole=SLAVE
      And a group under one controller, with traffic
      Then the first replica is the master
      And the broker ids start at 1 and have no gap
      And the NameServers list the master as 0 and each slave by its broker id

    @id:former-slave-elected @guide
    Scenario: a broker whose file has brokerId=7 and brokerRole=SLAVE is listed under its assigned id, and replaces the master
      Given the second replica with brokerId=7
      And the second replica with brokerRole=SLAVE
      And the second replica starts later
      And a group under one controller, with traffic
      When the new broker starts
      Then the NameServers list the master as 0 and each slave by its broker id
      When every replica is in the SyncStateSet
      And the master is killed
      Then the second replica is elected
