title: Pending timer messages, and messages that POP consumers have not acknowledged, are not delivered after a rollback to 4.x.
harm: lost
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
  during: way-back
affected: '>=4.0.0 <=4.9.8'
seen: []
fixed: 5.0.0
source:
  - org.apache.rocketmq.store.timer.TimerMessageStore and org.apache.rocketmq.broker.processor.PopReviveService (absent up to 4.9.8)
avoid:
  text: Roll back only when no such messages are pending, or upgrade again before fileReservedTime has passed.
cause: 5.x keeps them in internal topics, from which only 5.x services deliver them.
references: [https://github.com/apache/rocketmq/pull/4642, https://github.com/apache/rocketmq/pull/2733]
note: Found in the source; not observed on a release.
