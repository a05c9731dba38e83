title: Timer messages that were recalled under 5.3.2 to 5.3.4 are delivered after an upgrade.
harm: doubled
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
  settings:
    timerWheelEnable: true
  during: upgrade
affected: '>=5.4.0 <=5.5.1'
seen: []
fixed: null
source:
  - org.apache.rocketmq.store.timer.TimerMessageStore#buildDeleteKey (5.4.0 added appendTopicForTimerDeleteKey, which is off by default)
avoid:
  text: Set appendTopicForTimerDeleteKey=true until those messages are past their delivery time.
  fromSource: true
ownServer: >-
  Honours the recall records of all 5.x releases (reference-impl/broker/timer/slot.ts).
cause: Recall records written by those releases contain the topic and the key. Later releases look only for the key.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/store/src/main/java/org/apache/rocketmq/store/timer/TimerMessageStore.java]
note: Found in the source; no scenario reproduces it on a release.
