title: After a failover, messages of a topic that was created seconds before cannot be read until the topic is created again.
harm: stopped
role: broker
hits:
  modes: [controller, dledger]
affected: '>=4.5.0 <=5.5.1'
seen: [5.3.3, 5.5.0]
fixed: null
source:
  - org.apache.rocketmq.broker.controller.ReplicasManager#handleSlaveSynchronize (at intervals of 10 s or more, the same from 5.0.0 to 5.5.1)
  - org.apache.rocketmq.broker.BrokerController#handleSlaveSynchronize (the same for DLedger since 4.5.0; since 5.0.0 in DLedgerRoleChangeHandler)
avoid:
  text: Wait 15 seconds after you create a topic before you send to it, or longer if a slave restarts meanwhile. After a failover, create a missing topic again; its messages are preserved.
ownServer: >-
  Recreates the topics and queues in its log, including recently deleted ones (reference-impl/broker/topics/restore-topics.ts). It also
  waits up to about a second for the in-sync slaves or DLedger members to have an operator's changes
  (reference-impl/broker/slave/admin-change-replicator.ts).
cause: >-
  Messages are replicated at once, but slaves fetch the list of topics at intervals of 10 s or more. A new master refuses reads of a
  topic that is not in its list (code 17), although its log has the messages.
upstream: 9864
references: [https://github.com/apache/rocketmq/issues/9864, https://github.com/apache/rocketmq/issues/9804]
proof:
  scenario: new-topics-after-failover
shows:
  # A replica has built the queue of a topic that it never created.
  - scenarios: [new-topics-after-failover]
    steps: [the new master returns the messages of these topics]
    logs: ['consumequeue/(New-\d)/0 mkdir OK(?![^]*topicName=\1,)(?<!topicName=\1,[^]*)']
    failure:
      - { kind: timeout }
    sometimes: true
note: The queues that were just added to a topic are missing in the same way. Observed in controller mode, and in DLedger groups on 4.9.7. The lab does not recognize it in a DLedger group.
