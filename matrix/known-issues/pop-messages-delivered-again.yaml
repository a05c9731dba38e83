title: After a failover, POP consumers receive the messages of the last 10 seconds again, even acknowledged ones.
harm: doubled
breaks: [CTL-PND-03]
role: broker
hits:
  modes: [controller, dledger]
affected: '>=5.0.0 <=5.5.1'
seen: [5.3.3, 5.5.0]
fixed: null
source:
  - org.apache.rocketmq.broker.slave.SlaveSynchronize#syncConsumerOffset (the same from 5.0.0 to 5.5.1)
  - org.apache.rocketmq.broker.controller.ReplicasManager#handleSlaveSynchronize (calls it at intervals of 10 s or more)
avoid:
  text: Make consumers ignore duplicate messages.
ownServer: >-
  Finds the messages in flight in its log (reference-impl/broker/pop/pop-offsets.ts). It revives each once
  (reference-impl/broker/pop/revival.ts).
cause: >-
  A group's POP progress is stored as a consumer offset, which slaves fetch at intervals of 10 s or more. A new master resumes from the
  last offset that it fetched, even if later messages are invisible or acknowledged.
references: [https://github.com/apache/rocketmq/issues/7790]
proof:
  scenario: pop-failover
shows:
  - log: 'Begin to change to master, .* new Epoch:([2-9]|\d\d)'
    failure:
      - { kind: violation, check: [pop-invisible, pop-acknowledged], undisturbed: true }
note: Observed in controller mode; for DLedger, found in the source.
