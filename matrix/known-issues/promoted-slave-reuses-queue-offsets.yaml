title: A running slave that is made master with updateBrokerConfig gives new messages the queue offsets of old ones.
harm: damaged
role: broker
hits:
  modes: [fixed-roles]
affected: '>=4.0.0 <=5.5.1'
seen: [5.5.0]
fixed: null
source:
  - org.apache.rocketmq.store.DefaultMessageStore#recoverTopicQueueTable (runs at the start and at role changes in controller mode, not when brokerRole is updated)
avoid:
  text: Change brokerRole and brokerId in the file, and restart the broker.
  fromSource: true
cause: >-
  The table of next queue offsets is built at startup, and replicated messages do not advance it. Consumers that are past these offsets
  never get the new messages.
upstream: 8539
analysis:
  history:
    - A slave starts with an empty queue, so its next offset for that queue is 0.
    - It copies messages into the queue, and is then made master with `updateBrokerConfig`.
    - It acknowledges a new message with offset 0, which consumers have already passed.
  fixLimits: >-
    By the source, it races with dispatching, and makes `updateBrokerConfig` fail on a broker with a store plug-in.
references: [https://github.com/apache/rocketmq/issues/8539]
requirement: CTL-REG-54
proof:
  scenario: fixed-slave-promoted
shows:
  - scenarios: [fixed-slave-promoted]
    steps: [appends to that queue]
    failure:
      - { kind: assertion, id: [next-queue-offset], fields: { offset: '0' } }
note: The report is about 4.9.8. The source of 5.3.3 was checked. The first affected release was derived from the source.
