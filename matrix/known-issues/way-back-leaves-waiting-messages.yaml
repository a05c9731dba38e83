title: A broker that is downgraded to 4.x does not deliver pending timer messages, and does not redeliver unacknowledged POP messages.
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
  text: Wait until no such messages are pending. If you must roll back sooner, you can still recover them by upgrading again before they expire (fileReservedTime).
  fromSource: true
cause: 5.x keeps them in internal topics, from which only 5.x services deliver them.
references: [https://github.com/apache/rocketmq/pull/4642, https://github.com/apache/rocketmq/pull/2733]
note: Found in the source; not observed on a release.
