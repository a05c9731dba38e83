title: If a new topic with batch queues gets a message before a slave has copied the topic, that replica cannot start again.
harm: stopped
role: broker
hits:
  modes: [controller, fixed-roles]
affected: '>=5.0.0 <=5.5.1'
seen: [5.5.1]
fixed: null
source:
  - org.apache.rocketmq.store.queue.ConsumeQueueStore#findOrCreateConsumeQueue (makes an ordinary queue for an unknown topic)
  - org.apache.rocketmq.store.queue.ConsumeQueueStore#queueTypeShouldBe (throws at the start, since 5.0.0)
avoid:
  text: After you create a topic with batch queues, wait until every slave has the topic before you send to it.
ownServer: >-
  Rebuilds a queue when it learns that its topic has another type (reference-impl/store/queues/queue-table.ts).
cause: >-
  A slave gets a message at once, but its topic only with the next periodic copy. It therefore builds an ordinary queue, in which a whole
  batch counts as one message. At its next start, the type of that queue contradicts the topic, and the broker exits.
references: [https://github.com/apache/rocketmq/issues/5077]
proof:
  scenario: batch-sent-to-new-topic
shows:
  - scenarios: [batch-sent-to-new-topic]
    log: 'The queue type of topic: \S+ should be SimpleCQ, but is BatchCQ'
    failure:
      - { kind: process-exit }
note: >-
  RongtongJin reported the wrong type of queue in 2022, and the report was closed as stale. The scenario batch-sent-to-copied-topic runs
  the workaround.
