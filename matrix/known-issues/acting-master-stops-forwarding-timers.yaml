title: A slave that acts as master fails to forward timer messages to other groups, or forwards them twice.
harm: stopped
role: broker
hits:
  modes: [fixed-roles]
  settings:
    enableSlaveActingMaster: true
    enableRemoteEscape: true
affected: '>=5.0.0 <=5.1.4'
seen: [5.1.4]
fixed: 5.2.0
source:
  - org.apache.rocketmq.store.timer.TimerMessageStore#doPut (since 5.2.0 it accepts the result of a remote write, and retries remotely)
  - org.apache.rocketmq.store.timer.TimerMessageStore#convertMessage (copies the properties since 5.2.0)
avoid: null
cause: >-
  After a successful remote write, the timer reads a result that only local writes have, and throws. The first attempt has removed the
  real topic from the message, so every retry throws too. After a failed remote write, it retries in its own store, which a slave cannot
  write to.
upstream: 7577
references: [https://github.com/apache/rocketmq/issues/7577, https://github.com/apache/rocketmq/issues/7601]
requirement: CTL-REG-52
proof:
  scenario: acting-master-timers
shows:
  - scenarios: [acting-master-timers]
    steps: [the other group gets each of these timer messages once]
    loses: { key: 'timer-\d' }
    failure:
      - { kind: violation, check: [timer-delivered] }
note: The scenario shows the exception after a successful write, which the second reference reports.
