title: While a slave hangs, POP consumers can receive messages again that they have acknowledged or made invisible.
harm: doubled
breaks: [CTL-PND-03]
role: broker
hits:
  modes: [controller]
affected: '>=5.0.0 <=5.5.1'
seen: [5.3.3]
fixed: null
source:
  - org.apache.rocketmq.broker.processor.PopReviveService#consumeReviveMessage (the same test in 5.0.0, 5.3.3 and 5.5.1)
avoid:
  text: Make consumers ignore duplicate messages.
cause: >-
  The checkpoint of a POP request reaches the revive queue a second before its acknowledgements. If a slave hangs in between, they are
  stored but cannot be read until it leaves the SyncStateSet. After 3 seconds the revive service sees that the timer is not behind,
  concludes that there are none, and redelivers the messages.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/broker/src/main/java/org/apache/rocketmq/broker/processor/PopReviveService.java]
shows:
  # The log must show that POP checkpoints were processed shortly before the master closed the slave's connection.
  - scenarios: [pending-slave-hangs]
    steps: [every message is consumed once]
    log: 'ck listSize=[1-9](?:.*\n){1,100}?.*ha housekeeping, found this connection'
    failure:
      - { kind: violation, check: [pop-invisible, pop-acknowledged] }
    sometimes: true
note: Observed once. The broker does not log which acknowledgements it has read, so the cause is inferred from the timing and the source.
