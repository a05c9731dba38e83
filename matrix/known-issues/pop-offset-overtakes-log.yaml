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
  patchLimits: >-
    It needs `allAckInSyncStateSet=true` and `enableSlaveActingMaster=false`, and does not cover `popConsumerKVServiceEnable`. The rest is by
    the source. While a member of the SyncStateSet is disconnected or lags by more than 2.5 s, the master refuses every request for all
    consumer offsets, also from tools. A failover then repeats more messages and transaction checks. A group whose first offset was not copied
    starts as a new one, and can skip its backlog. A slave still gives out its offsets unchecked, so a demoted master can pass them to a
    replica that has not yet heard of the election. A former master that is elected again before it has its successor's offsets can skip a message.
    It can do so later too if the successor has no offset for that group and topic, because copying removes no offsets.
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
