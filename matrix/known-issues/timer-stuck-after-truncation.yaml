title: A former master that has truncated a timer message can stop delivering timer messages when it is elected again.
harm: stopped
breaks: [CTL-PND-02]
role: broker
hits:
  modes: [controller]
  settings:
    timerWheelEnable: true
    timerSkipUnknownError: false
affected: '>=5.0.0 <=5.5.1'
seen: [5.3.3, 5.5.1]
fixed: null
source:
  - org.apache.rocketmq.store.DefaultMessageStore#truncateDirtyFiles (leaves the timer log as it is)
  - org.apache.rocketmq.store.timer.TimerMessageStore#convertMessage (expects the properties of a timer message, from 5.0.0 to 5.5.1)
avoid:
  text: Set timerSkipUnknownError=true, so that the timer skips the entry. It then also skips a valid message after any other unexpected error.
  fromSource: true
cause: >-
  The timer keeps its entry for a truncated message. When the entry is due, another message is at that offset, and converting it throws a
  NumberFormatException. The timer logs "Unknown error", and retries that entry without end. Unacknowledged POP messages are
  then not redelivered either.
upstream: 10668
analysis:
  history:
    - Master A is cut off, and accepts a timer message.
    - B is elected. A returns, truncates the message, and copies another one to its offset.
    - A is elected again. When the old entry is due, its timer stops.
references: [https://github.com/apache/rocketmq/issues/10668]
proof:
  scenario: timer-of-truncated-message/default
shows:
  - scenarios: [timer-of-truncated-message/default]
    steps: [delivers the direct messages]
    log: 'Unknown error\s+java\.lang\.NumberFormatException'
    loses:
      acknowledged: { from: 'Begin to change to master.*new Epoch:(?!1\b)', to: '$' }
    failure:
      - { kind: violation, check: [timer-delivered] }
  # The redelivery of POP messages waits for the timer, and its ckDelay grows.
  - scenarios: [pending-after-truncation]
    sometimes: true
    logs: ['Unknown error\s+java\.lang\.NumberFormatException', 'revive finish,old offset is (\d+), new offset is \1, ckDelay=[3-9]\d']
    loses: { key: '.*SwitchlabPop-\d+' }
    failure:
      - { kind: violation, check: [pop-delivered] }
  - in: search
    failure: [{ check: [timer-delivered, pop-delivered], id: [stalled] }]
    logs: ['The log is truncated[^]*TimerDequeuePutMessageService - Unknown error']
  # The timer also stays beyond the new end of its queue, and skips the messages that take the truncated offsets.
  - in: search
    failure: [{ check: [timer-delivered], id: [skipped, stalled] }, { check: [pop-delivered], id: [stalled] }]
    logs: ['The log is truncated[^]*Begin to change to master']
    loses: { traits: [in-log], key: 'workload-(timer|pop)-\d+' }
    checksBack: 4
audit:
  leavesDamage: true
