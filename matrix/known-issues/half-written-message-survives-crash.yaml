title: After a crash, or a clean restart of a busy slave, a message can lack its tag and properties, so that its consumers never get it.
harm: lost
breaks: [CTL-BRK-14, CTL-PAR-10]
role: broker
hits:
  modes: [controller, fixed-roles, single]
affected: '>=4.0.0 <=5.5.1'
seen: [5.3.3, 5.5.0]
fixed: null
source:
  - org.apache.rocketmq.store.CommitLog#checkMessageAndReturnSize (checks only the body from 4.0.0 to 5.5.1, unless forceVerifyPropCRC is set, which was added in 5.2.0)
avoid:
  text: Before you stop a slave, stop the writes to its group and let it catch up. That does not help against a crash.
ownServer: >-
  Ends the log before a record with a wrong offset or a missing sector (reference-impl/store/recovery/recovery.ts).
cause: >-
  A process that is killed while it writes or copies a message leaves zeros for the rest of it. So does a slave that is stopped cleanly
  between two replication frames, which can end anywhere in a message. Recovery verifies only the length and the
  body's checksum, and keeps the message although its properties are zeros. A message that is zeroed from its topic on is rejected.
upstream: 7437
analysis:
  history:
    - A slave is stopped or killed after it has copied the body of a message, but not its properties.
    - Recovery finds the checksum of the body correct, and keeps the message. Replication continues after it.
    - The slave is elected later, and serves the message without its keys and tag. Consumers of that tag skip it.
  reproduction: |-
    The scenario below zeroes the properties in the file of a killed slave. `slave-stopped-mid-message` edits no file: it throttles
    replication, and stops the slave with SIGTERM during a message with 16 kB of properties.
  fixLimits: >-
    It is a heuristic, and misses a torn message that old bytes follow. It does not cover the recovery after a clean stop.
references: [https://github.com/apache/rocketmq/issues/7437]
proof:
  scenario: half-written-message
audit:
  leavesDamage: true
shows:
  - scenarios: [slave-stopped-mid-message]
    # The message that the stop cuts is the only one that the master acknowledges without its slave.
    loses:
      acknowledged: { from: 'syncStateSet has been changed into \[\d+\]', to: 'syncStateSet has been changed into \[\d+,' }
    failure:
      - { kind: violation, check: [no-acknowledged-loss] }
    despiteFix: true
  # A message that has lost its tag is also withheld from the consumers of that tag.
  - scenarios: [half-written-message]
    steps: [no acknowledged message is lost]
    log: last shutdown abnormally
    beside: { check: [contents], id: [keys-missing] }
    failure:
      - { kind: violation, check: [contents], id: [keys-missing] }
      - { kind: violation, check: [filter] }
  - log: 'recoverAbnormally'
    failure:
      - { kind: violation, check: [contents], id: [keys-missing] }
      - { kind: violation, check: [nothing-invented], fields: { key: '(null with body .*)?' } }
  - in: search
    failure: [{ check: [replica-log], id: [differs] }, { check: [contents] }]
    logs: [The log ends within a message]
    checksBack: 1
  # As master, that replica cannot deliver the message, and a timer message blocks all later ones.
  - in: search
    failure: [{ check: [replica-queues, order-within-queue, one-value-per-place, no-acknowledged-loss, no-skip, timer-delivered, committed-delivered, pop-delivered, retry-delivered] }]
    logs: ['The log ends within a message[^]*Begin to change to master']
requirement: CTL-REG-26
note: >-
  From 5.2.0 on, enabledAppendPropCRC=true with forceVerifyPropCRC=true checks whole messages (according to the source; not tested).
  Never set forceVerifyPropCRC on a store with older messages, because recovery truncates the log at the first message without that
  checksum.
