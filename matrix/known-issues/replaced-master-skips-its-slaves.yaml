title: While an operator elects another master, the old one can acknowledge a message that the new one lacks, or damage its own log.
harm: lost
breaks: [CTL-BRK-14, CTL-PAR-10]
role: broker
hits:
  modes: [controller]
  settings:
    allAckInSyncStateSet: true
affected: '>=5.0.0 <=5.5.1'
seen: [5.3.3]
fixed: null
source:
  - org.apache.rocketmq.store.CommitLog#needHandleHA (the same from 5.0.0 to 5.5.1)
  - org.apache.rocketmq.broker.controller.ReplicasManager#changeToSlave (sets the role before it stops anything else)
avoid:
  text: Stop the producers of the group while you elect another master.
cause: >-
  A send checks the broker's role twice. If the broker becomes a slave in between, the first check accepts the message, and the second
  concludes that no slave has to confirm it. If the message is appended after the broker has begun to copy from the new master, the logs
  diverge. The broker logs "master pushed offset not equal" and rejoins the SyncStateSet. Once elected, it loses everything after that point.
  The other replica may then be unable to rejoin, because the offset to which it must truncate lies inside one of its messages.
analysis:
  history:
    - A is master, and admits a message.
    - An operator elects B, and A sets its role to `SLAVE`.
    - A stores the message. A slave needs no confirmation from other replicas, so the send gets `SEND_OK` at once.
    - B never receives the message.
  reproduction: |-
    The window is short, so the scenario holds the send between steps 1 and 3. `replaced-while-locking` holds it longer, and shows the damaged log.
  fixLimits: >-
    **It closes only part of the race.** It checks the role before the send takes its locks. Even with all rules, a send that is held at the
    first lock can cost hundreds of messages on 5.5.1.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.5.0/store/src/main/java/org/apache/rocketmq/store/CommitLog.java]
searched: 2026-12-30
proof:
  scenario: replaced-while-storing
shows:
  # This scenario holds the message until the change of role is complete.
  - scenarios: [replaced-while-storing]
    steps: [no acknowledged message is lost]
    loses:
      inFlightAt: [Begin to change to slave]
    failure:
      - { kind: violation, check: [no-acknowledged-loss] }
  - loses:
      inFlightAt: [Begin to change to slave]
      acknowledged: { from: Begin to change to slave, to: Change ha to slave success }
    failure:
      - { kind: violation, check: [no-acknowledged-loss] }
      - { kind: timeout, id: [acknowledged-delivered] }
  # The held message, and then those of the second master, which follow the damage.
  - scenarios: [replaced-while-locking]
    steps: [no acknowledged message is lost]
    loses:
      inFlightAt: [Begin to change to slave]
    failure:
      - { kind: violation, check: [no-acknowledged-loss] }
    sometimes: true
    despiteFix: true
  - scenarios: [replaced-while-locking]
    steps: [no acknowledged message is lost]
    loses:
      acknowledged: { from: 'Begin to change to master.*new Epoch:2\b', to: '$' }
    failure:
      - { kind: violation, check: [no-acknowledged-loss, given-out-stays, one-value-per-place, order-within-queue] }
    sometimes: true
    despiteFix: true
  - scenarios: [replaced-while-locking]
    log: 'offset \d+ is not align, truncate failed'
    failure:
      - { kind: timeout, fields: { lacks: sync-state-set } }
    sometimes: true
    despiteFix: true
  - log: master pushed offset not equal
    failure:
      - { kind: violation, check: [replica-log], id: [differs], fields: { after: 'master held@(store-admitted|lock-[\w-]+|append-(message|batch))' } }
    despiteFix: true
  - in: search
    failure: [{ check: [no-acknowledged-loss, timer-delivered, committed-delivered] }]
    logs: [Begin to change to slave]
    loses:
      inFlightAt: [Begin to change to slave]
      acknowledged: { from: Begin to change to slave, to: 'Begin to change to master|$' }
  # A send that began under the master appends to the log of the slave.
  - in: search
    failure: [{ check: [replica-log], id: [differs, extra] }]
    logs: ['Held at (store-admitted|lock-|append-(message|batch)|advance-|CommitLog\.|TopicQueueLock\.|PutMessage|MessageExtEncoder\.|DefaultMessageStore\.(asyncPut|assign))(?:(?!last shutdown)[^])*?Begin to change to slave']
    checksBack: 1
  # If that slave is elected, its log displaces what the master had at those offsets.
  - in: search
    failure: [{ check: [recovery, replica-log, contents, replica-queues, order-within-queue, one-value-per-place, no-acknowledged-loss, no-skip, timer-delivered, committed-delivered, pop-delivered, retry-delivered] }]
    logs: ['Change ha to slave success(?:(?!Begin to change to master|last shutdown)[^])*?(\[NOTIFYME\]putMessage|CommitLog#putMessage cost)[^]*Begin to change to master', 'Held at ']
    checksBack: 1
    loses: { traits: [edge], atMost: 10 }
note: >-
  The loss needs no failpoint: a planned switch under traffic on a busy machine can lose a single message in this way.
