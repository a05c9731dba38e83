title: When the master and the controller leader fail together, a new message can take the queue offset of an older one, which is never delivered.
harm: lost
role: broker
hits:
  modes: [controller]
affected: '>=5.1.1 <=5.1.4'
seen: [5.1.4]
fixed: 5.2.0
source:
  - org.apache.rocketmq.store.CommitLog#recoverAbnormally (since 5.1.1 it fills queues up to the confirm offset only)
  - org.apache.rocketmq.store.queue.ConsumeQueueStore#recoverOffsetTable (since 5.2.0 it counts the messages after the confirm offset, too)
avoid: null
cause: >-
  A restarted master derives each queue's next offset from its consume queues. Messages that its slaves had not confirmed are in the log,
  but not yet in the queues. New messages get the same queue offsets, and consumers see only one of the two.
upstream: 7689
references: [https://github.com/apache/rocketmq/issues/7689, https://github.com/apache/rocketmq/pull/7690]
proof:
  scenario: unconfirmed-messages-at-restart
requirement: CTL-REG-04
shows:
  - scenarios: [unconfirmed-messages-at-restart]
    steps: [no acknowledged message is lost]
    loses:
      traits: [in-log]
      acknowledged:
        from: 'Begin to change to master(?:(?!Begin to change to)[^])*?Build  consume queue repeatedly'
        to: 'Begin to change to slave|$'
    failure:
      - { kind: violation, check: [no-acknowledged-loss] }
note: >-
  No race is needed: the master must restart in its epoch, with a slave in its SyncStateSet that is not connected. By the source, 5.0.0
  and 5.1.0 dispatch their whole log after a crash. After a clean stop they can reuse offsets too: see restart-skips-all-unconfirmed-messages.
audit:
  leavesDamage: true
