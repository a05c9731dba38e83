Feature: The states of a rollout
  One cluster, with messages, offsets and pending messages, changes one server at a time under traffic. In each state it
  must write, read, replicate and fail over as its releases and modes allow. Then it goes back one step, on the stores that
  the new release has written. The command `matrix` runs these scenarios.

  @CTL-UPG-01
  Rule: Releases can be mixed, and each step can be rolled back

    @id:rollout
    Scenario Outline: every state of the rollout <walk> is as expected
      Given a cluster on the old release, with traffic, before the rollout "<walk>"
      When every state of the rollout is entered, and left by a rollback
      Then every state is as expected, and has a way back unless it loses data
      And no message is lost outside a state that is expected to lose data

      Examples:
        | walk                  | id                    |
        | to-controller-mode    | to-controller-mode    |
        | dledger               | dledger               |
        | synchronous-pair      | synchronous-pair      |
        | asynchronous-pair     | asynchronous-pair     |
        | master-switched-first | master-switched-first |
        | slave-switched-first  | slave-switched-first  |
        | no-controller         | no-controller         |

    @id:rollout-from-guest @mixed
    Scenario Outline: every state of the rollout <walk> from the guest is as expected
      Given a cluster on the guest, with traffic, before the rollout "<walk>"
      When every state of the rollout is entered, and left by a rollback
      Then every state is as expected, and has a way back unless it loses data
      And no message is lost outside a state that is expected to lose data

      Examples:
        | walk                  | id                    |
        | dledger               | dledger               |
        | synchronous-pair      | synchronous-pair      |
        | asynchronous-pair     | asynchronous-pair     |
        | master-switched-first | master-switched-first |
        | slave-switched-first  | slave-switched-first  |
        | no-controller         | no-controller         |

      @alone
      Examples:
        | walk                   | id                     |
        | within-controller-mode | within-controller-mode |
        | to-controller-mode     | to-controller-mode     |
