title: A send that waits for two slaves can take a second longer than replication does.
harm: late
role: broker
hits:
  modes: [controller, fixed-roles]
  replicas: 3
  awaited: 3
affected: '>=5.0.0 <=5.1.1'
seen: [5.1.1]
fixed: 5.1.2
source:
  - org.apache.rocketmq.store.ha.GroupTransferService#doWaitTransfer (waits 1000 ms between checks up to 5.1.1, then 1 ms)
avoid: null
cause: >-
  Only an acknowledgement beyond all earlier ones wakes the waiting sends. The second slave acknowledges the same offset as the first, so
  without further traffic the send waits for the next periodic check.
upstream: 6849
references: [https://github.com/apache/rocketmq/issues/6849]
requirement: CTL-REG-59
proof:
  scenario: slow-third-replica
shows:
  - scenarios: [slow-third-replica]
    steps: [acknowledges single sends within a second]
    failure:
      - { kind: timeout, id: [single-sends-quick], fields: { ms: '1\d{3}' } }
    sometimes: true
