title: A message that a consumer sends back for a retry can be lost in a failover, even with synchronous replication.
harm: lost
role: broker
hits:
  modes: [controller, fixed-roles]
affected: '>=4.0.0 <=5.5.1'
seen: [5.3.3, 5.5.1]
fixed: null
source:
  - org.apache.rocketmq.broker.processor.AbstractSendMessageProcessor#consumerSendMsgBack (clears waitStoreMsgOK; in SendMessageProcessor in 4.x)
avoid: null
ownServer: >-
  Flushes and replicates such a message like a produced one (reference-impl/broker/send/send-back.ts).
cause: >-
  The broker acknowledges the retry message before it is flushed or replicated, and the consumer then commits its offset.
analysis:
  history:
    - A consumer fails on a message, and sends it back to master A.
    - A stores the retry and responds at once. The consumer moves on.
    - A fails before slave B has the retry. B is elected, and never delivers it.
  reproduction: |-
    The scenario stalls replication to widen the window. B still has the original message, so a consumer that restarts from an older offset
    gets it again.
  rulesFor: '>=5.0.0'
  fixLimits: >-
    The rule blocks a send thread while it waits for the replicas.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/broker/src/main/java/org/apache/rocketmq/broker/processor/AbstractSendMessageProcessor.java]
searched: 2026-12-31
proof:
  scenario: sent-back-while-replication-stalls
shows:
  - scenarios: [sent-back-while-replication-stalls]
    steps: [delivers every accepted retry]
    loses:
      key: retry-of-direct-1
    failure:
      - { kind: violation, check: [retry-delivered] }
  - in: search
    failure: [{ check: [retry-delivered], id: [delivery-truncated] }]
    logs: [The log is truncated|The power loss reverts \S+/commitlog/]
note: >-
  The range of releases was derived from the source. No stall is needed: a replaced master accepts retries until it learns of the election,
  for example after heartbeats-skip-returning-controller. A retry that is sent back just before its master is killed is probably lost in
  the same way, but that is not proven.
