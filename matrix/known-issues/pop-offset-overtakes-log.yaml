title: A POP message that is taken while replication stalls is never redelivered if the master then fails.
harm: lost
breaks: [CTL-PND-03]
role: broker
hits:
  modes: [controller]
affected: '>=5.0.0 <=5.5.1'
seen: [5.5.1]
fixed: null
source:
  - org.apache.rocketmq.broker.processor.PopBufferMergeService#putCkToStore (counts FLUSH_SLAVE_TIMEOUT as stored, from 5.0.0 to 5.3.3 and in 5.5.1)
  - org.apache.rocketmq.broker.slave.SlaveSynchronize#syncConsumerOffset
avoid: null
cause: >-
  For a popped message, the master writes a checkpoint and advances the group's offset, even if no slave got the checkpoint. Slaves copy
  the offset every 12 s, over another connection than the log. A new master that has the offset but not the checkpoint neither delivers
  the message nor redelivers it.
analysis:
  history:
    - Replication from master A to slave B stalls.
    - A consumer pops a message that both have, and does not acknowledge it. A advances the offset, and B copies it.
    - A fails. B is elected, and has no checkpoint for the message.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/broker/src/main/java/org/apache/rocketmq/broker/slave/SlaveSynchronize.java]
searched: 2026-12-31
proof:
  scenario: pop-taken-while-replication-stalls
shows:
  - scenarios: [pop-taken-while-replication-stalls]
    steps: [every message is consumed once]
    loses:
      key: '.*SwitchlabForgottenLater-1'
    failure:
      - { kind: violation, check: [pop-delivered] }
  - in: search
    failure: [{ check: [pop-delivered], id: [delivery-truncated] }]
    logs: [The log is truncated]
