title: A DLedger broker acknowledges timer messages, but never delivers them.
harm: lost
trigger: a timer message is sent
role: broker
hits:
  modes: [dledger]
  settings:
    timerWheelEnable: true
affected: '>=5.0.0 <=5.1.0'
seen: []
fixed: 5.1.1
source:
  - org.apache.rocketmq.store.dledger.DLedgerCommitLog#getData (the form that fills a buffer is overridden since 5.1.1)
  - org.apache.rocketmq.store.timer.TimerMessageStore#getMessageByCommitOffset (uses that form since 5.0.0)
avoid: null
cause: The timer looks for each message in the ordinary commit log, which a DLedger broker does not write. After three attempts, it skips the message.
references: [https://github.com/apache/rocketmq/issues/5883, https://github.com/apache/rocketmq/pull/5879]
note: Found in the source; not observed on a release.
