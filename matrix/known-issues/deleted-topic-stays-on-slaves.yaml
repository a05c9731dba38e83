title: After a failover, a topic that was deleted and created again serves its deleted messages in place of the new ones.
harm: lost
role: broker
hits:
  modes: [controller, fixed-roles, dledger]
affected: '>=4.9.7 <=5.5.1'
seen: [5.3.3, 5.5.1]
fixed: null
source:
  - org.apache.rocketmq.broker.slave.SlaveSynchronize#syncTopicConfig (removes the topic's configuration, but not its queues; read in 4.9.7 and 5.3.3)
  - org.apache.rocketmq.store.ConsumeQueue#putMessagePositionInfo (drops an entry whose offset the queue already has)
avoid:
  text: >-
    Stop the topic's producers, and wait until its queues end at the same offsets on every replica. Then send the deletion to each slave
    too, with deleteTopicInBroker of the admin API, because mqadmin deleteTopic reaches only the masters.
ownServer: >-
  Records the deletion in the commit log, where every replica obeys it (reference-impl/store/changes/topic-deletions.ts).
cause: >-
  Only the master gets the request, so a slave keeps the queues. The new messages start at offset 0 again, and the slave takes them for
  repetitions. A slave that dispatches an old message after its own deletion rebuilds the queue at the old offset, with the same effect.
references: [https://github.com/apache/rocketmq/issues/7264]
proof:
  scenario: recreated-topic-after-failover
shows:
  - logs: ['Begin to change to slave[^]*Build consume queue repeatedly']
    beside: { check: [deleted-stays-deleted], id: [messages] }
    loses:
      acknowledged: { from: 'request to delete topic=SwitchlabTopic', to: $ }
      traits: [in-log, former-master]
    failure:
      - { kind: violation, check: [no-acknowledged-loss] }
      - { kind: violation, check: [deleted-stays-deleted], id: [messages] }
audit:
  leavesDamage: true
note: The leftover queue was first reported upstream, in 2023. The scenario recreated-topic-deleted-everywhere runs the workaround.
