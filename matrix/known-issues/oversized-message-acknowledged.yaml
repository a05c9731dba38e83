title: A message that is larger than a commit log file is acknowledged but not stored.
harm: lost
role: broker
hits:
  modes: [controller, fixed-roles, single]
  beside: small-log-files
affected: '>=4.0.0 <=5.5.1'
seen: [5.5.0]
fixed: null
source:
  - org.apache.rocketmq.store.CommitLog#asyncPutMessage (read in 4.9.7 and 5.3.3, and as putMessage in 4.0.0 and 4.1.0)
avoid:
  text: Keep mappedFileSizeCommitLog well above maxMessageSize, as the defaults do.
  fromSource: true
cause: >-
  If a message does not fit into the current file, the broker appends it to a new one. It does not check whether that second attempt
  succeeded, and answers SEND_OK.
analysis:
  history:
    - A message is within `maxMessageSize`, but larger than `mappedFileSizeCommitLog`.
    - It does not fit into the current file, so the broker starts a new one.
    - It does not fit there either. The broker stores nothing, and answers `SEND_OK`.
  fixLimits: >-
    Each refused message still uses up log files.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/store/src/main/java/org/apache/rocketmq/store/CommitLog.java]
searched: 2026-12-30
requirement: CTL-REG-70
proof:
  scenario: oversized-message
shows:
  - scenarios: [oversized-message]
    steps: [refuses a message that is larger than a commit log file]
    loses: { key: oversized-0 }
    failure:
      - { kind: violation, check: [no-acknowledged-loss] }
  - in: search
    failure: [{ check: [no-acknowledged-loss] }]
    logs: [is larger than a log file]
    loses: { inFlightAt: [is larger than a log file], atMost: 2 }
