title: Timer and delayed messages that become due while replication stalls are lost if the master then fails.
harm: lost
breaks: [CTL-PND-02]
role: broker
hits:
  modes: [controller]
affected: '>=5.0.0 <=5.5.1'
seen: [5.3.3, 5.5.1]
fixed: null
source:
  - org.apache.rocketmq.store.timer.TimerMessageStore#convertMessage (a due message waits for no slave, from 5.0.0 to 5.5.1)
  - org.apache.rocketmq.broker.slave.SlaveSynchronize#syncTimerCheckPoint
  - org.apache.rocketmq.broker.slave.SlaveSynchronize#syncDelayOffset
avoid: null
cause: >-
  The master writes a due message to its topic without waiting for slaves, and advances the timer. Slaves copy that progress every 3 s, over
  another connection than the log. A slave that has the progress but not the message skips the timer when it becomes master. A stall of
  6 s is enough, which by default does not remove the slave from the SyncStateSet. Slaves copy the progress of delay levels in the same
  way, every 12 s.
analysis:
  history:
    - Replication from master A to slave B stalls.
    - Timer messages become due. A writes them to their topics, and B copies the progress of the timer.
    - A fails. B is elected, and continues after those messages.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/broker/src/main/java/org/apache/rocketmq/broker/slave/SlaveSynchronize.java]
searched: 2026-12-30
proof:
  scenario: timers-due-while-replication-stalls
shows:
  - scenarios: [timers-due-while-replication-stalls, delayed-due-while-replication-stalls]
    steps: [delivers the direct messages]
    loses:
      acknowledged: { from: 'Begin to change to master.*new Epoch:1\b', to: '$' }
    failure:
      - { kind: violation, check: [timer-delivered] }
  # The lab saw the delivery in the log of a former master.
  - loses:
      key: 'workload-(timer|delayed)-\d+'
    failure:
      - { kind: violation, check: [timer-delivered], id: [delivery-truncated] }
  - in: search
    failure: [{ check: [timer-delivered], id: [delivery-truncated] }]
    logs: [The log is truncated]
