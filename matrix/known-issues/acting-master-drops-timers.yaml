title: A slave that acts as master drops the timer messages that become due while no other master is reachable.
harm: lost
breaks: [CTL-PND-02]
role: broker
hits:
  modes: [fixed-roles]
  settings:
    enableSlaveActingMaster: true
affected: '>=5.2.0 <=5.5.1'
seen: [5.5.0, 5.5.1]
fixed: null
source:
  - org.apache.rocketmq.store.timer.TimerMessageStore#doPut (from 5.2.0 on it gives up after three remote retries; before, a local retry kept the message)
  - org.apache.rocketmq.store.timer.TimerMessageStore.TimerDequeuePutMessageService#run (has the limit since 5.3.2)
avoid:
  text: From 5.3.2 on, set timerEnableRetryUntilSuccess=true on every broker.
  fromSource: true
cause: The retries for a message take about a second at most. Then the timer continues with the next message. Without enableRemoteEscape, every attempt fails.
upstream: 7927
analysis:
  history:
    - The masters of two groups are down, and a slave acts as master of its group.
    - A timer message becomes due. The slave cannot store it, and finds no master to forward it to.
    - After three attempts, the timer drops the message.
  fixLimits: >-
    By the source, `timerEnableRetryUntilSuccess=true` has the same effect, and neither applies with `timerRocksDBEnable=true`.
references: [https://github.com/apache/rocketmq/issues/7927, https://github.com/apache/rocketmq/pull/7928]
requirement: CTL-REG-53
proof:
  scenario: acting-master-timers-no-target
shows:
  - scenarios: [acting-master-timers-no-target]
    steps: [the other group gets each of these timer messages once]
    loses: { key: 'timer-\d' }
    failure:
      - { kind: violation, check: [timer-delivered] }
  - loses: { namedBy: 'Message processing failed after 3 retries.*' }
    failure:
      - { kind: violation, check: [timer-delivered] }
note: The report was closed without a fix. The workaround was derived from the source and not tested.
