title: An unacknowledged POP message is never redelivered if it becomes due while the master's store refuses writes, as just after a restart.
harm: lost
breaks: [CTL-PND-03]
role: broker
hits:
  modes: [controller]
affected: '>=5.1.0 <=5.5.1'
seen: [5.5.1]
fixed: null
source:
  - org.apache.rocketmq.broker.processor.PopReviveService#rePutCK (ignores the result of its write from 5.1.0 to 5.3.3 and in 5.5.1; 5.0.0 has no such method)
avoid: null
cause: >-
  To redeliver a message, the broker writes it to a retry topic. If that fails, it logs "revive error" and writes a new checkpoint to try
  again later. It does not notice that the store refuses this write too, and moves on. A restarted broker can be elected while its store is
  still fenced. By the source, a full disk has the same effect.
analysis:
  history:
    - A consumer takes a message with POP, and does not acknowledge it. The master restarts, and is elected again.
    - The message becomes due before the store accepts writes. The store refuses the redelivery, and then the new checkpoint.
    - The broker commits the revive offset all the same, and never reads the old checkpoint again.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/broker/src/main/java/org/apache/rocketmq/broker/processor/PopReviveService.java]
searched: 2026-12-30
proof:
  scenario: pop-due-before-store-opens
shows:
  - loses:
      namedBy: 'revive error, msg is:.*'
    failure:
      - { kind: violation, check: [pop-delivered] }
  - in: search
    failure: [{ check: [pop-delivered] }]
    logs: [revive error]
    loses: { namedBy: 'revive error, msg is:.*' }
note: The other modes have the same code. With popConsumerKVServiceEnable, another service redelivers messages.
