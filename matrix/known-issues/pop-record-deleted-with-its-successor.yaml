title: With popConsumerKVServiceEnable, a message whose invisible time is changed can be lost instead of being redelivered.
harm: lost
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
  settings:
    popConsumerKVServiceEnable: true
affected: '>=5.3.2 <=5.5.0'
seen: []
fixed: 5.5.1
source:
  - org.apache.rocketmq.broker.pop.PopConsumerService#changeInvisibilityDuration (keeps a record with the same key since 5.5.1)
avoid:
  text: Leave popConsumerKVServiceEnable at its default, false.
  settings: { popConsumerKVServiceEnable: false }
  fromSource: true
cause: >-
  The broker writes a record with the new time and deletes the one with the old time. When both times are the same to the millisecond,
  they are the same record, so no record remains to trigger the redelivery.
references: [https://github.com/apache/rocketmq/issues/10276]
note: Found in the source; not observed on a release.
