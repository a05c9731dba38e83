title: After a crash, a broker's last message can lack its keys and properties, or be missing from its queue.
harm: damaged
role: broker
hits:
  modes: [controller, fixed-roles, single]
affected: '>=4.0.0 <=5.5.1'
seen: [5.3.3, 5.5.0]
fixed: null
source:
  - org.apache.rocketmq.store.CommitLog#checkMessageAndReturnSize (checks only the body from 4.0.0 to 5.5.1, unless forceVerifyPropCRC is set, which was added in 5.2.0)
avoid: null
ownServer: >-
  Ends the log before a record with a wrong offset or a missing sector (reference-impl/store/recovery/recovery.ts).
cause: >-
  A process that is killed while it writes or copies a message leaves zeros for the rest of it. Recovery verifies only the length and the
  body's checksum, and keeps the message although its properties are zeros. A message that is zeroed from its topic on is rejected.
upstream: 7437
analysis:
  breaks: CTL-BRK-14
  history:
    - A slave is killed after it has copied the body of a message, but not its properties.
    - Recovery finds the checksum of the body correct, and keeps the message. Replication continues after it.
    - The slave is elected later, and serves the message without its keys and tags.
  reproduction: |-
    The scenario zeroes the properties in the file, because a kill rarely hits that moment.
  fixLimits: >-
    It is a heuristic, and misses a torn message that old bytes follow.
references: [https://github.com/apache/rocketmq/issues/7437]
proof:
  scenario: half-written-message
shows:
  - scenarios: [half-written-message]
    steps: [no acknowledged message is lost]
    failure:
      # A message that has lost its tag is also withheld from the consumers of that tag.
      - { kind: violation, check: [contents, filter] }
  - scenarios: [rolling-restart]
    steps: [every acknowledged message is stored and was delivered]
    failure:
      - { kind: violation, check: [contents, nothing-invented] }
    sometimes: true
  - log: 'recoverAbnormally'
    failure:
      - { kind: violation, check: [contents], id: [keys-missing] }
      - { kind: violation, check: [nothing-invented], fields: { key: '(null with body .*)?' } }
requirement: CTL-REG-26
note: >-
  From 5.2.0 on, enabledAppendPropCRC=true with forceVerifyPropCRC=true checks whole messages (according to the source; not tested).
  Never set forceVerifyPropCRC on a store with older messages, because recovery truncates the log at the first message without that
  checksum.
